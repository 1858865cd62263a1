package dev.roster.server.capacity;

import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** Finds out what takes the space, by reading every key. Thread-safe. */
public final class SpaceCensus {
    private static final int MAX_LISTED = 100;

    private final Supplier<ReadView> views;
    private final Reserve reserve;
    private final BiPredicate<ReadView, Key> isHistory;

    /** @param isHistory whether a key holds a version that is not current */
    public SpaceCensus(Supplier<ReadView> views, Reserve reserve, BiPredicate<ReadView, Key> isHistory) {
        this.views = views;
        this.reserve = reserve;
        this.isHistory = isHistory;
    }

    /** What a user of space is. */
    public enum Kind {
        NAMESPACE, SERVICE, ITEM, KEYS, OTHER
    }

    /**
     * Who takes space.
     *
     * @param namespace empty for {@link Kind#OTHER}
     * @param name empty for {@link Kind#NAMESPACE}
     */
    public record User(Kind kind, String namespace, String name) {}

    /** The memory of a user, and the part of it that is history. */
    public record Use(User user, long bytes, long historyBytes) {

        private Use plus(Use other) {
            return new Use(user, bytes + other.bytes, historyBytes + other.historyBytes);
        }
    }

    /** The lists have the largest users first. */
    public record Result(long bytes, long limit, boolean full, List<Use> namespaces, List<Use> users) {}

    public Result take(Caller caller) {
        caller.require(Role.READER, AccessScope.EVERYWHERE);
        ReadView view = views.get();
        Map<User, Use> users = new HashMap<>();
        view.scan(KeyRange.ALL, stored -> {
            User user = user(Owner.of(stored));
            long bytes = stored.memoryBytes();
            users.merge(user, new Use(user, bytes, isHistory.test(view, stored.key()) ? bytes : 0), Use::plus);
            return true;
        });
        Map<User, Use> namespaces = new HashMap<>();
        for (Use use : users.values()) {
            if (use.user.kind != Kind.OTHER) {
                User whole = new User(Kind.NAMESPACE, use.user.namespace, "");
                namespaces.merge(whole, new Use(whole, use.bytes, use.historyBytes), Use::plus);
            }
        }
        return new Result(reserve.size(), reserve.limit(), reserve.isFull(), largest(namespaces), largest(users));
    }

    private static User user(Owner owner) {
        Kind kind = switch (owner.area()) {
            case "registry" -> Kind.SERVICE;
            case "config" -> Kind.ITEM;
            case "kv", "coord" -> Kind.KEYS;
            default -> Kind.OTHER;
        };
        return kind == Kind.OTHER || owner.isNamespace()
                ? new User(Kind.OTHER, "", owner.area())
                : new User(kind, owner.namespace(), owner.name());
    }

    private static List<Use> largest(Map<User, Use> uses) {
        return uses.values().stream().sorted(Comparator.comparingLong(Use::bytes).reversed()).limit(MAX_LISTED)
                .toList();
    }
}
