package dev.roster.server.capacity;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What takes the space of the store. The lists have the largest first.
 *
 * @param diskFull whether this member's disk is nearly full
 */
public record SpaceReport(long revision, long bytes, long limit, boolean full, boolean diskFull, List<Use> namespaces,
        List<Use> applications, List<Use> users) {

    /** What a user of space is. */
    public enum Kind {
        NAMESPACE, APPLICATION, SERVICE, ITEM, KEYS, COORDINATION, OTHER;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Who takes space.
     *
     * @param namespace empty for data of the cluster
     * @param name empty for {@link Kind#NAMESPACE}
     */
    public record User(Kind kind, String namespace, String name) {

        private boolean isVisibleTo(Caller caller) {
            if (namespace.isEmpty()) {
                return caller.may(Role.READER, AccessScope.EVERYWHERE);
            }
            NamespaceName where = new NamespaceName(namespace);
            return caller.may(Role.READER, switch (kind) {
                case SERVICE -> AccessScope.of(AccessScope.Kind.SERVICES, where, name);
                case ITEM -> AccessScope.of(AccessScope.Kind.ITEMS, where, name);
                case NAMESPACE, APPLICATION, KEYS, COORDINATION, OTHER -> AccessScope.of(where);
            });
        }
    }

    /** The memory of a user, and the part of it that is history. */
    public record Use(User user, long bytes, long historyBytes) {

        Use plus(Use other) {
            return new Use(user, bytes + other.bytes, historyBytes + other.historyBytes);
        }
    }

    public int percent(long part) {
        return (int) (part * 100 / limit);
    }

    /** Returns the first few of each list that a caller may read. */
    public SpaceReport visibleTo(Caller caller, int most) {
        Predicate<Use> visible = use -> use.user.isVisibleTo(caller);
        return new SpaceReport(revision, bytes, limit, full, diskFull,
                namespaces.stream().filter(visible).limit(most).toList(),
                applications.stream().filter(visible).limit(most).toList(),
                users.stream().filter(visible).limit(most).toList());
    }

    /** Names a user with its part of the store, such as {@code item rules (62 %)}. */
    public String describe(Use use) {
        User user = use.user;
        String who = switch (user.kind) {
            case NAMESPACE -> "namespace " + user.namespace;
            case OTHER -> user.namespace.isEmpty() ? user.name + " data" : user.name;
            case APPLICATION, SERVICE, ITEM, KEYS, COORDINATION -> user.kind.label() + " " + user.name;
        };
        return who + " (" + percent(use.bytes) + " %" + (use.historyBytes * 2 > use.bytes ? ", mostly history)" : ")");
    }

    /** Returns the users in the largest namespace. */
    public Stream<Use> usersOfLargestNamespace() {
        return namespaces.stream().limit(1)
                .flatMap(whole -> users.stream().filter(use -> use.user.namespace.equals(whole.user.namespace)));
    }

    /** Returns a sentence on whose data fills the store, as far as a caller may know. */
    String causeFor(Caller caller) {
        List<Use> largest = !users.isEmpty() && users.getFirst().user.namespace.isEmpty()
                && (namespaces.isEmpty() || users.getFirst().bytes > namespaces.getFirst().bytes)
                        ? List.of(users.getFirst())
                        : Stream.concat(namespaces.stream().limit(1), usersOfLargestNamespace().limit(1)).toList();
        List<String> known = largest.stream().filter(use -> use.user.isVisibleTo(caller)).map(this::describe).toList();
        return known.isEmpty()
                ? "Most space is taken by data that you may not read"
                : "The largest user is " + String.join(", with ", known);
    }
}
