package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The writes that set an application up: its team, and in each namespace its account, its owners' grants and a token.
 * Creating it checks access and input, and writes nothing.
 */
public final class ApplicationSetup {

    /** Limit (Security): Environments in which one request sets an application up. */
    static final int MAX_NAMESPACES = 20;
    /** Limit (Security): Owners without a team in the setup of an application. */
    static final int MAX_SINGLE_OWNERS = 20;
    private static final Duration TOKEN_TTL = Duration.ofDays(365);

    private final Caller caller;
    private final ReadView view;
    private final Instant now;
    private final List<Compare> compares = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>(List.of(StoredGrants.change()));
    private final List<Operation> tokens = new ArrayList<>();
    private final List<ApplicationName> names = new ArrayList<>();
    private final boolean groupCreated;
    private final List<Added> added;

    /**
     * The input, not yet validated.
     *
     * @param team null if each member is an owner
     */
    public record Request(@Nullable List<String> namespaces, @Nullable String team, @Nullable List<String> members,
            boolean onCall, @Nullable List<String> profiles, boolean secrets) {}

    /**
     * What one namespace gets.
     *
     * @param granted the owners that get a grant
     * @param token the secret of a new token, if there is one
     */
    public record Added(Application account, boolean created, List<Grantee> granted, @Nullable String token) {
        @Override
        public String toString() {
            return "Added[" + account.name() + "]";
        }
    }

    public ApplicationSetup(Caller caller, ReadView view, String application, Request request,
            SecureRandom random, Instant now) {
        this.caller = caller;
        this.view = view;
        this.now = now;
        List<NamespaceName> namespaces = all("namespaces", request.namespaces(), NamespaceName::new);
        if (namespaces.isEmpty() || namespaces.size() > MAX_NAMESPACES) {
            throw new InvalidArgumentException("namespaces", namespaces, "1 to " + MAX_NAMESPACES + " environments");
        }
        namespaces.forEach(namespace -> caller.require(Role.ADMIN, AccessScope.of(namespace)));
        namespaces.forEach(namespace -> names.add(new ApplicationName(namespace, application)));
        if (ApplicationItems.belongs(application, ApplicationItems.SHARED, _ -> false)) {
            throw new InvalidArgumentException("application", application,
                    "another name, since the items 'application' and 'application-…' are shared by all applications");
        }
        List<Grant> duties = new ArrayList<>(List.of(as("application", () -> Grant.owning(Role.EDITOR, application))));
        List<UserName> members = all("members", request.members(), UserName::new);
        String team = request.team();
        UserName group = team == null ? null : as("team", () -> new UserName(team));
        List<Grantee> owners = group == null ? singleOwners(members) : List.of(Grantee.ofGroup(group));
        if (request.onCall()) {
            if (owners.isEmpty()) {
                throw new InvalidArgumentException("team", null,
                        "a team or members, since the owners are to be on call");
            }
            duties.add(Grant.onCall(Role.EDITOR, application));
        }
        groupCreated = group != null && addGroup(group, members);
        List<String> profiles = all("profiles", request.profiles(), profile -> profile);
        added = names.stream().map(name -> {
            Application present = StoredApplication.find(view, name).map(StoredApplication::application).orElse(null);
            Application account = addAccount(name, present, profiles);
            return new Added(account, present == null,
                    owners.stream().filter(owner -> addGrants(owner, name.namespace(), duties)).toList(),
                    addToken(account, request.secrets(), random));
        }).toList();
        compares.add(Compare.unchanged(view, StoredGrants.changes().from()));
    }

    /** Returns the application's name in each namespace. */
    public List<ApplicationName> names() {
        return List.copyOf(names);
    }

    /**
     * Writes it, unless any access has changed since the view. The tokens follow in a second transaction, because a
     * token is valid only if it is younger than its account.
     */
    public boolean commit(Store store) {
        if (!Outcome.await(store.commit(new Txn(compares, operations, List.of()))).succeeded()) {
            return false;
        }
        List<Compare> accounts = names.stream().map(name -> Compare.exists(StoredApplication.key(name))).toList();
        if (!tokens.isEmpty() && !Outcome.await(store.commit(new Txn(accounts, tokens, List.of()))).succeeded()) {
            throw new AccessConflictException("the application was deleted while it was being set up");
        }
        return true;
    }

    public boolean groupCreated() {
        return groupCreated;
    }

    public List<Added> added() {
        return added;
    }

    private List<Grantee> singleOwners(List<UserName> members) {
        if (members.size() > MAX_SINGLE_OWNERS) {
            throw new InvalidArgumentException("members", members.size() + " members",
                    "at most " + MAX_SINGLE_OWNERS + " without a team");
        }
        requireUsers(members);
        return members.stream().map(Grantee::of).toList();
    }

    private void requireUsers(List<UserName> users) {
        for (UserName user : users) {
            if (view.find(StoredUser.key(user)).isEmpty()) {
                throw new InvalidArgumentException("members", user, "existing users; there is no user " + user);
            }
            compares.add(Compare.exists(StoredUser.key(user)));
        }
    }

    private boolean addGroup(UserName name, List<UserName> members) {
        Group present = StoredGroup.find(view, name).map(StoredGroup::group).orElse(null);
        if (!caller.may(Role.ADMIN, AccessScope.EVERYWHERE)) {
            if (!members.isEmpty()) {
                throw new InvalidArgumentException("members", members,
                        "either a team or members, since only a global admin can set the members of a group");
            }
            if (present == null) {
                throw new InvalidArgumentException("team", name,
                        "an existing group, since only a global admin can create one");
            }
        }
        InvalidArgumentException.checkRange("members", members.size(), 0, Groups.MAX_MEMBERS);
        requireUsers(members);
        if (present != null) {
            // New members would also get all other rights of the group.
            if (!present.members().containsAll(members)) {
                throw new InvalidArgumentException("members", members,
                        "none, or another team name: the group " + name + " already exists with other members");
            }
            return false;
        }
        for (UserName member : members) {
            Groups.requireRoom(view, member);
            operations.add(StoredGroup.join(member, name));
        }
        operations.add(StoredGroup.put(new Group(name, Role.NONE, SecretsRight.NONE, new TreeSet<>(members), now, 0)));
        AuditContext.note("group " + name, "none", "members " + members);
        return true;
    }

    private Application addAccount(ApplicationName name, @Nullable Application present, List<String> profiles) {
        Applications.requireKind(present, false);
        List<String> before = present == null ? List.of() : present.profiles();
        Application next = new Application(name, Stream.concat(before.stream(), profiles.stream()).distinct().toList(),
                false, present == null ? caller.name() : present.createdBy(),
                present == null ? now : present.createdAt(), 0);
        if (present == null || !next.profiles().equals(before)) {
            operations.add(StoredApplication.put(next));
            AuditContext.note("application " + name, present == null ? "none" : "profiles " + before,
                    "profiles " + next.profiles());
        }
        return next;
    }

    private boolean addGrants(Grantee owner, NamespaceName namespace, List<Grant> duties) {
        List<Grant> before = view.find(StoredGrants.key(owner, namespace)).map(StoredGrants::of)
                .map(StoredGrants::grants).orElse(List.of());
        if (before.containsAll(duties)) {
            return false;
        }
        List<Grant> after = Stream.concat(
                before.stream().filter(grant -> !grant.owned().equals(duties.getFirst().owned())), duties.stream())
                .distinct().toList();
        Grants.checkCount(after);
        if (before.isEmpty()) {
            Grants.requireRoom(view, owner);
        }
        operations.add(new StoredGrants(owner, namespace, after, caller.name(), now, 0).put());
        AuditContext.note("grants of " + owner + " in " + namespace, before.isEmpty() ? "none" : before.toString(),
                after.toString());
        return true;
    }

    private @Nullable String addToken(Application account, boolean secrets, SecureRandom random) {
        ApplicationName name = account.name();
        if (caller.means() == Caller.Means.NONE || new ApplicationAccess(view, name).tokens().stream().anyMatch(
                token -> token.expiresAt().isAfter(now) && (!secrets || token.secrets().includes(name.namespace())))) {
            return null;
        }
        SecretsRight right = Applications.secretsOf(caller, name, secrets);
        Applications.requireMayIssue(caller, view, account);
        TokenSecret secret = TokenSecret.random(random);
        tokens.add(StoredToken.put(secret,
                new Token(secret.id(), caller.name(), Role.APPLICATION, name.name(), now, now.plus(TOKEN_TTL), right,
                        new TokenScope(name, Collections.emptySortedMap(),
                                caller.hasOwnLogin() ? now.plus(Applications.DEFAULT_RENEWABLE) : null, null, null))));
        AuditContext.note("token " + secret.id().value(), "none", "of " + name + (secrets ? ", reads secrets" : ""));
        return secret.text();
    }

    private static <T> List<T> all(String field, @Nullable List<String> texts, Function<String, T> parse) {
        return Objects.requireNonNullElse(texts, List.<String>of()).stream()
                .map(text -> as(field, () -> parse.apply(Objects.toString(text, "")))).distinct().toList();
    }

    /** Reports invalid input under the name of the request's field. */
    private static <T> T as(String field, Supplier<T> parse) {
        try {
            return parse.get();
        } catch (InvalidArgumentException e) {
            throw new InvalidArgumentException(field, e.value(), e.expected());
        }
    }
}
