package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.coordination.ClaimTarget.ClaimKind;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists locks, elections and semaphores. Thread-safe; never blocks. */
public final class ClaimDirectory {
    private final Store store;

    public ClaimDirectory(Store store) {
        this.store = store;
    }

    /**
     * Lists the claimed names of a kind, and defined semaphores, by name.
     *
     * @param prefix what names must begin with, possibly empty
     * @param limit most names wanted, 1 or more
     * @param from where the page begins, null for the first page
     * @throws dev.roster.server.store.StoreException.RevisionCompactedException if the revision of the pages before is
     *     no longer kept
     */
    public ClaimPage list(Caller caller, ClaimKind kind, NamespaceName namespace, String prefix, int limit,
            ClaimPage.@Nullable Position from) {
        caller.requireSomewhere(Role.READER, namespace, Kind.KEYS);
        ReadView view = from == null ? store.view() : store.viewAt(new Revision(from.revision()));
        KeyRange rest = CoordinationKeys.all(kind, namespace, NamePrefix.check(prefix));
        if (from != null) {
            rest = behind(rest, new ClaimTarget(kind, namespace, from.after()));
        }
        List<OrderedClaims> lines = new ArrayList<>();
        Optional<ClaimTarget> next = first(view, rest, kind, namespace);
        while (next.isPresent()) {
            if (caller.may(Role.READER, next.get().place())) {
                if (lines.size() == limit) {
                    return new ClaimPage(view.revision().value(), lines, true);
                }
                lines.add(OrderedClaims.read(view, next.get()));
            }
            rest = behind(rest, next.get());
            next = first(view, rest, kind, namespace);
        }
        return new ClaimPage(view.revision().value(), lines, false);
    }

    /** Returns the locks that have waiters and that the caller may read, by name. Other locks are not decoded. */
    public List<OrderedClaims> contendedLocks(Caller caller, NamespaceName namespace) {
        ReadView view = store.view();
        Map<ClaimTarget, Integer> claims = new LinkedHashMap<>();
        view.read(CoordinationKeys.all(ClaimKind.LOCK, namespace, ""), Integer.MAX_VALUE).keys()
                .forEach(stored -> claims.merge(CoordinationKeys.target(ClaimKind.LOCK, namespace, stored.key()), 1,
                        Integer::sum));
        return claims.entrySet().stream()
                .filter(lock -> lock.getValue() > 1 && caller.may(Role.READER, lock.getKey().place()))
                .map(lock -> OrderedClaims.read(view, lock.getKey())).toList();
    }

    /** Returns the namespaces in which a lock is claimed. Does no access check. */
    public Set<NamespaceName> namespacesWithLocks() {
        return store.view().read(CoordinationKeys.all(ClaimKind.LOCK), Integer.MAX_VALUE).keys().stream()
                .map(claim -> CoordinationKeys.namespace(claim.key())).collect(Collectors.toSet());
    }

    private static Optional<ClaimTarget> first(ReadView view, KeyRange range, ClaimKind kind,
            NamespaceName namespace) {
        Key end = range.to();
        if (end != null && range.from().compareTo(end) >= 0) {
            return Optional.empty();
        }
        return view.read(range, 1).keys().stream().findFirst().map(KeyValue::key)
                .map(key -> CoordinationKeys.target(kind, namespace, key));
    }

    /** Returns the rest of a range after all keys of a target. */
    private static KeyRange behind(KeyRange range, ClaimTarget target) {
        Key end = CoordinationKeys.all(target).to();
        if (end == null) {
            throw new IllegalStateException("a prefix of coordination has an end");
        }
        return end.compareTo(range.from()) > 0 ? new KeyRange(end, range.to()) : range;
    }

    /**
     * A page of a namespace's locks, elections or semaphores at one revision.
     *
     * @param revision the store revision that this shows
     * @param lines ordered by name
     * @param more whether others follow
     */
    public record ClaimPage(long revision, List<OrderedClaims> lines, boolean more) {
        public ClaimPage {
            lines = List.copyOf(lines);
        }

        /**
         * The cursor for a following page.
         *
         * @param revision the revision of the pages before
         * @param after the last name of the page before
         */
        public record Position(long revision, ObjectName after) {}
    }
}
