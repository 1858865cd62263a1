package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.HolderNotFoundException;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Manages the grants of a namespace, on behalf of its admins. Thread-safe; writes block on the store. */
public final class Grants {

    /**
     * Limit (Security): Grants of a user, group or application in a namespace; the kind {@code all} counts as four.
     */
    public static final int MAX_OF_A_HOLDER = 200;

    /**
     * Limit (Security): Namespaces in which a user, group or application has grants.
     *
     * <p>Concurrent writes may exceed it slightly.
     */
    static final int MAX_NAMESPACES = 1_000;

    private static final int READ_AT_ONCE = 500;

    private final Store store;
    private final RightsResolver resolver;
    private final InstantSource clock;

    public Grants(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.resolver = new RightsResolver(store);
    }

    /**
     * A grantee's grants in a namespace.
     *
     * @param holder the grantee
     * @param namespace the namespace or pattern
     * @param grants the grants; empty if they were revoked
     * @param by who last changed them
     * @param at when, by the receiving member's clock
     * @param revision store revision of that change
     */
    public record Granted(Grantee holder, NamespaceSelector namespace, List<Grant> grants, String by, Instant at,
            long revision) {
        public Granted {
            grants = List.copyOf(grants);
        }

        static Granted of(StoredGrants stored) {
            return new Granted(stored.holder(), stored.namespace(), stored.grants(), stored.by(), stored.at(),
                    stored.revision());
        }
    }

    /** Returns whether the caller is the token of a local user who may do more than it, such as after a promotion. */
    public boolean isLimited(Caller caller) {
        ReadView view = store.view();
        return caller.token() != null && UserName.isValid(caller.name())
                && StoredUser.find(view, new UserName(caller.name())).map(user -> resolver.of(view, user.user()))
                        .filter(held -> !caller.rights().include(held.rights())
                                || !caller.secrets().includes(held.secrets()))
                        .isPresent();
    }

    /** Returns the names that the caller's own grants concern now. */
    public GrantedNames names(Caller caller) {
        return new GrantedNames(caller, store.view());
    }

    /**
     * Lists the grantees of a namespace with their grants, also those on the patterns that apply in it.
     *
     * @param limit most holders wanted, 1 or more
     * @param from the position, null for the first page
     */
    public Slice<Granted> list(Caller caller, NamespaceSelector namespace, int limit, @Nullable Position from) {
        requireAdmin(caller, namespace);
        ReadView view = from == null ? store.view() : store.viewAt(new Revision(from.revision()));
        KeyRange range = from == null
                ? StoredGrants.ALL
                : StoredGrants.ALL.after(Key.of(StoredGrants.PREFIX + from.after()));
        List<Granted> found = new ArrayList<>();
        boolean more = true;
        while (more && found.size() <= limit) {
            KeysRead read = view.read(range, READ_AT_ONCE);
            read.keys().stream().filter(entry -> StoredGrants.applies(view, entry, namespace))
                    .map(entry -> Granted.of(StoredGrants.of(entry))).forEach(found::add);
            more = read.more();
            range = more ? range.after(read.keys().getLast().key()) : range;
        }
        boolean cut = found.size() > limit;
        List<Granted> items = cut ? found.subList(0, limit) : found;
        return new Slice<>(view.revision().value(), items,
                cut ? items.getLast().holder() + "/" + items.getLast().namespace() : null);
    }

    private static void requireAdmin(Caller caller, NamespaceSelector where) {
        caller.require(Role.ADMIN,
                where instanceof NamespaceName namespace ? AccessScope.of(namespace) : AccessScope.EVERYWHERE);
    }

    static void checkCount(List<Grant> grants) {
        if (grants.size() > MAX_OF_A_HOLDER) {
            throw new InvalidArgumentException("grants", grants.size() + " grants",
                    "at most " + MAX_OF_A_HOLDER + "; a prefix such as orders-* stands for many names,"
                            + " and a grant on all kinds counts as four");
        }
    }

    /**
     * Lists a grantee's grants in all namespaces, including those of a user's groups.
     *
     * @param limit most namespaces wanted, 1 or more
     * @param from the position, null for the first page
     */
    public Slice<Granted> listOf(Caller caller, Grantee holder, int limit, @Nullable Position from) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ReadView view = from == null ? store.view() : store.viewAt(new Revision(from.revision()));
        List<Grantee> holders = new ArrayList<>(List.of(holder));
        if (holder.kind() == Grantee.Kind.USER) {
            StoredGroup.of(view, new UserName(holder.name()))
                    .forEach(group -> holders.add(Grantee.ofGroup(group.name())));
        }
        Key last = from == null ? null : Key.of(StoredGrants.PREFIX + from.after());
        List<Granted> found = new ArrayList<>();
        for (Grantee one : holders) {
            KeyRange range = one.grants();
            if (last != null && !range.contains(last)) {
                continue;
            }
            view.read(last == null ? range : range.after(last), limit + 1 - found.size()).keys().stream()
                    .map(entry -> Granted.of(StoredGrants.of(entry))).forEach(found::add);
            last = null;
            if (found.size() > limit) {
                List<Granted> items = found.subList(0, limit);
                return new Slice<>(view.revision().value(), items,
                        items.getLast().holder() + "/" + items.getLast().namespace());
            }
        }
        return new Slice<>(view.revision().value(), found, null);
    }

    /** Returns a grantee's grants in a namespace; empty if there are none. */
    public Optional<Granted> get(Caller caller, NamespaceSelector namespace, Grantee holder) {
        requireAdmin(caller, namespace);
        return store.view().find(StoredGrants.key(holder, namespace)).map(StoredGrants::of).map(Granted::of);
    }

    /**
     * Replaces a grantee's grants in a namespace, or on a pattern.
     *
     * @param grants the complete list, at most {@value #MAX_OF_A_HOLDER}; empty revokes all
     * @param seen the expected revision, 0 if there were no grants; null for an unconditional write
     */
    public Granted put(Caller caller, NamespaceSelector namespace, Grantee holder, List<Grant> grants,
            @Nullable Long seen) {
        requireAdmin(caller, namespace);
        checkCount(grants);
        Key key = StoredGrants.key(holder, namespace);
        return OptimisticChange.byThePresent(store, view -> {
            if (!grants.isEmpty() && view.find(holder.key()).isEmpty()) {
                throw new HolderNotFoundException(holder);
            }
            KeyValue present = view.find(key).orElse(null);
            long revision = present == null ? 0 : present.modified().value();
            if (seen != null && seen != revision) {
                throw new AccessConflictException("the grants of " + holder + " in namespace " + namespace
                        + " were changed at revision " + revision + ", read it again");
            }
            if (present == null && !grants.isEmpty()) {
                requireRoom(view, holder);
            }
            // Such an admin would be free of the limits of the pattern.
            if (namespace instanceof NamespaceName name && caller.rights().administerByPattern(name)
                    && grants.contains(new Grant(Role.ADMIN))
                    && (present == null || !StoredGrants.of(present).grants().contains(new Grant(Role.ADMIN)))) {
                throw ForbiddenException.ofGiving("an admin by a pattern cannot grant the role admin");
            }
            StoredGrants next = new StoredGrants(holder, namespace, grants, caller.name(), clock.instant(), 0);
            AuditContext.note("grants of " + holder + " in " + namespace,
                    present == null ? "none" : StoredGrants.of(present).grants().toString(),
                    grants.isEmpty() ? "none" : grants.toString());
            List<Compare> compares = new ArrayList<>(
                    List.of(Compare.unchanged(key, present)));
            if (!grants.isEmpty()) {
                compares.add(Compare.exists(holder.key()));
            }
            Operation change = grants.isEmpty() ? new DeleteKeys(key).withoutPrevious() : next.put();
            TxnResult result = Outcome
                    .await(store.commit(new Txn(compares, List.of(change, StoredGrants.change()), List.of())));
            return result.succeeded()
                    ? Optional.of(new Granted(holder, namespace, grants, next.by(), next.at(),
                            result.revision().value()))
                    : Optional.empty();
        }).orElseThrow(() -> new AccessConflictException(
                "the grants of " + holder + " are being changed concurrently, try again"));
    }

    static void requireRoom(ReadView view, Grantee holder) {
        if (view.count(holder.grants()) >= MAX_NAMESPACES) {
            throw new AccessConflictException(holder + " has grants in " + MAX_NAMESPACES
                    + " namespaces, which is the limit: revoke some, use a group, or give a role everywhere");
        }
    }

    /** Returns whether a namespace has an application, or is named in a grant or in a right to read secrets. */
    public static boolean givesAccess(ReadView view, NamespaceName namespace) {
        return view.count(StoredApplication.all(namespace)) > 0
                || view.read(StoredGrants.ALL, Integer.MAX_VALUE).keys().stream()
                        .anyMatch(entry -> entry.key().utf8().endsWith("/" + namespace))
                || view.read(Users.ALL, Integer.MAX_VALUE).keys().stream()
                        .anyMatch(entry -> StoredUser.of(entry).user().secrets().namespaces().contains(namespace))
                || view.read(StoredGroup.ALL, Integer.MAX_VALUE).keys().stream()
                        .anyMatch(entry -> StoredGroup.of(entry).group().secrets().namespaces().contains(namespace));
    }

    /**
     * A grantee that has a permission.
     *
     * @param holder the grantee
     * @param by a readable reason: a global role, a grant, or an application's implicit rights
     * @param grant the grant, or only the role if there is none
     * @param where the namespace or pattern of the grant; null if there is none
     */
    public record Allowed(Grantee holder, String by, Grant grant, @Nullable NamespaceSelector where) {}

    /**
     * Lists the grantees that have a role in a scope directly; groups are not expanded to their members.
     *
     * @param limit most holders wanted, 1 or more
     * @return the first of them, users before groups before applications; one more than the limit if there are more
     */
    public List<Allowed> whoMay(Caller caller, Role needed, NamespaceName namespace, AccessScope place, int limit) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        String asked = place.name();
        String name = asked != null && place.kind() == AccessScope.Kind.KV ? KeyNames.of(KeyNames.parse(asked)) : asked;
        ReadView view = store.view();
        List<Allowed> found = new ArrayList<>();
        scan(view, Users.ALL, limit, found, entry -> {
            User user = StoredUser.of(entry).user();
            add(found, Grantee.of(user.name()), user.role(), needed, "everywhere");
        });
        scan(view, StoredGroup.ALL, limit, found, entry -> {
            Group group = StoredGroup.of(entry).group();
            add(found, Grantee.ofGroup(group.name()), group.role(), needed, "everywhere");
        });
        scan(view, StoredApplication.all(namespace), limit, found, entry -> {
            Application application = StoredApplication.of(entry).application();
            add(found, Grantee.of(application.name()),
                    application.pipeline() ? Role.NONE : new GrantSet(application.ownGrants()).on(place.kind(), name),
                    needed, "as every application has for what is its own");
        });
        scan(view, StoredGrants.ALL, limit, found, entry -> {
            if (StoredGrants.applies(view, entry, namespace)) {
                StoredGrants stored = StoredGrants.of(entry);
                stored.grants().stream()
                        .filter(grant -> new GrantSet(List.of(grant),
                                other -> ApplicationItems.isApplication(view, namespace, other))
                                .on(place.kind(), name).includes(needed))
                        .findFirst()
                        .ifPresent(grant -> found.add(new Allowed(stored.holder(),
                                stored.namespace().equals(namespace)
                                        ? grant.toString()
                                        : Rights.reason(grant, stored.namespace()),
                                grant, stored.namespace())));
            }
        });
        return found;
    }

    private static void add(List<Allowed> found, Grantee holder, Role held, Role needed, String where) {
        if (held.includes(needed)) {
            found.add(new Allowed(holder, held.label() + " " + where, new Grant(held), null));
        }
    }

    private static void scan(ReadView view, KeyRange all, int limit, List<Allowed> found, Consumer<KeyValue> look) {
        KeyRange range = all;
        boolean more = true;
        while (more && found.size() <= limit) {
            KeysRead read = view.read(range, READ_AT_ONCE);
            read.keys().forEach(look);
            more = read.more();
            range = more ? range.after(read.keys().getLast().key()) : range;
        }
    }
}
