package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Combines a caller's role and grants with those of its groups. Runs on every request, so results are cached until any
 * grant changes. Thread-safe.
 */
final class RightsResolver {

    /** Cache size; an entry takes a few kilobytes. */
    private static final int MAX_KEPT = 10_000;

    private final Store store;
    private final Map<Question, Known> known = new ConcurrentHashMap<>();
    private volatile Revision lastChange = new Revision(0);

    /** The cache key: a grantee, or the groups of an external user. */
    private record Question(Object who, Role everywhere) {}

    /** What a user or an application may do, and whose secrets it may read. */
    record Held(Rights rights, SecretsRight secrets) {}

    private record Known(Revision changed, Held held) {}

    RightsResolver(Store store) {
        this.store = store;
    }

    /** Asked at each check, because services come and go while the rights stay cached. */
    private boolean isApplication(NamespaceName namespace, String name) {
        return ApplicationItems.isApplication(store.view(), namespace, name);
    }

    /** Returns what a user may do. */
    Held of(ReadView view, User user) {
        Held held = find(view, new Question(Grantee.of(user.name()), user.role()), () -> {
            Map<NamespaceSelector, List<Grant>> granted = new TreeMap<>();
            add(view, Grantee.of(user.name()), granted, (_, _) -> {});
            return withGroups(view, StoredGroup.of(view, user.name()), user.role(), granted);
        });
        // A change of the user's own right does not empty the cache.
        return new Held(held.rights, user.secrets().and(held.secrets));
    }

    /** Returns the rights that come from these groups alone, ignoring groups that do not exist. */
    Held of(ReadView view, SortedSet<UserName> groups) {
        return find(view, new Question(groups, Role.NONE),
                () -> withGroups(view,
                        groups.stream().flatMap(name -> StoredGroup.find(view, name).stream()).map(StoredGroup::group)
                                .toList(),
                        Role.NONE, new TreeMap<>()));
    }

    private Held withGroups(ReadView view, List<Group> groups, Role own,
            Map<NamespaceSelector, List<Grant>> granted) {
        Role everywhere = own;
        Map<String, UserName> givers = new HashMap<>();
        for (Group group : groups) {
            if (!everywhere.includes(group.role())) {
                everywhere = group.role();
                givers.put(Rights.reason(everywhere), group.name());
            }
            add(view, Grantee.ofGroup(group.name()), granted,
                    (namespace, grant) -> givers.put(Rights.reason(grant, namespace), group.name()));
        }
        return new Held(Rights.of(everywhere, granted, this::isApplication).by(givers),
                groups.stream().map(Group::secrets).reduce(SecretsRight.NONE, SecretsRight::and));
    }

    /** Returns what is left of some rights within a token's limit. */
    Rights within(Rights rights, Token token) {
        return rights.within(token.scope().limit(token.role()).decidedBy(store));
    }

    /** Returns what an application may do. */
    Rights of(ReadView view, Application application) {
        return find(view, new Question(Grantee.of(application.name()), Role.NONE), () -> {
            Map<NamespaceSelector, List<Grant>> granted = new TreeMap<>();
            if (!application.pipeline()) {
                granted.put(application.name().namespace(), application.ownGrants());
            }
            add(view, Grantee.of(application.name()), granted, (_, _) -> {});
            return new Held(Rights.of(Role.NONE, granted, this::isApplication), SecretsRight.NONE);
        }).rights;
    }

    private Held find(ReadView view, Question question, Supplier<Held> held) {
        Optional<Revision> changed = StoredGrants.changed(view);
        if (changed.isEmpty()) {
            return new Held(Rights.of(question.everywhere), SecretsRight.NONE);
        }
        Known present = known.get(question);
        if (present == null || !present.changed.equals(changed.get())) {
            present = new Known(changed.get(), held.get());
            if (known.size() >= MAX_KEPT || changed.get().isAfter(lastChange)) {
                // All entries are outdated, or there are unusually many callers; the cache simply refills.
                lastChange = changed.get();
                known.clear();
            }
            known.put(question, present);
        }
        return present.held.rights.hasPatterns()
                ? new Held(present.held.rights.decidedBy(store), present.held.secrets)
                : present.held;
    }

    /** Adds a grantee's grants, and reports those that are new. */
    private static void add(ReadView view, Grantee holder, Map<NamespaceSelector, List<Grant>> granted,
            BiConsumer<NamespaceSelector, Grant> news) {
        for (StoredGrants stored : StoredGrants.of(view, holder)) {
            List<Grant> all = new ArrayList<>(granted.getOrDefault(stored.namespace(), List.of()));
            for (Grant grant : stored.grants()) {
                if (!all.contains(grant)) {
                    all.add(grant);
                    news.accept(stored.namespace(), grant);
                }
            }
            granted.put(stored.namespace(), all);
        }
    }
}
