package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Lease.LeaseStatus;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The leases of trees. They are those of the store, under the same ids; a {@link LeaseMarker} says whose one is. */
public final class KeyLeases {

    private final Store store;
    private final KeyQuota quota;
    private final Scans scans;
    private final LongSupplier random;

    /** A lease that was granted, and the revision of the store then. */
    public record Granted(LeaseId id, Duration ttl, Revision revision) {}

    /** @param random gives ids */
    public KeyLeases(Store store, KeyQuota quota, Scans scans, LongSupplier random) {
        this.store = store;
        this.quota = quota;
        this.scans = scans;
        this.random = random;
    }

    /**
     * Grants a lease. Fails with {@link LeaseExistsException} if anybody uses the id.
     *
     * @param id {@link LeaseId#NONE} to have one chosen
     * @param ttl {@link GrantLease#MIN_TTL} to {@link GrantLease#LONGEST_TTL}
     */
    public CompletableFuture<Granted> grant(Caller caller, Tree tree, LeaseId id, Duration ttl) {
        tree.requireSomewhere(caller, Tree.WRITE);
        quota.admit(tree.namespace(), 1, 0);
        // Not proposed together: if the id were in use, the marker would give the lease of another to this tree.
        return withLease(id, ttl, granted -> store.commit(Txn.of(LeaseMarker.put(tree, granted)))
                .thenApply(marked -> new Granted(granted, ttl, marked.revision())));
    }

    /** Grants a lease without a marker, and attaches something to it. If that is refused, the lease is given back. */
    public <T> CompletableFuture<T> withLease(LeaseId id, Duration ttl,
            Function<LeaseId, CompletableFuture<T>> attach) {
        if (ttl.compareTo(GrantLease.MIN_TTL) < 0 || ttl.compareTo(GrantLease.LONGEST_TTL) > 0) {
            throw new InvalidArgumentException("ttl", ttl, "1 to " + GrantLease.LONGEST_TTL.toSeconds() + " seconds");
        }
        Function<LeaseId, CompletableFuture<T>> step = Steps.carried(attach);
        CompletableFuture<LeaseId> granted = store
                .agreeOn(ttl.compareTo(GrantLease.MAX_TTL) > 0 ? DataVersion.KEYS : DataVersion.FIRST)
                .thenCompose(_ -> AuditContext
                        .outside(() -> id.isNone() ? store.grant(ttl, random) : store.grant(new GrantLease(id, ttl))))
                .thenApply(LeaseGranted::id);
        return granted.thenCompose(lease -> granted.thenCompose(step).whenComplete((_, failure) -> {
            if (failure != null && leavesUnused(Steps.causeOf(failure))) {
                discard(lease);
            }
        }));
    }

    /** A lease that has ended is not touched again, since its id may be that of another by now. */
    private static boolean leavesUnused(Throwable failure) {
        return !(failure instanceof OutcomeUnknownException || failure instanceof LeaseNotFoundException);
    }

    /** Ends a lease that nobody needs any more. Nobody waits for that: if it fails, the lease ends when its time is over. */
    public void discard(LeaseId id) {
        var _ = AuditContext.outside(() -> store.revoke(new RevokeLeases(List.of(id))));
    }

    /**
     * Ends a lease and deletes its keys, all of which the caller must be allowed to write. Fails with {@link LeaseNotFoundException}.
     *
     * @return the revision of the store afterwards
     */
    public CompletableFuture<Revision> revoke(Caller caller, Tree tree, LeaseId id) {
        tree.requireSomewhere(caller, Tree.WRITE);
        return store.linearizableView().thenCompose(Steps.carried(view -> {
            if (!belongs(view, tree, id)) {
                throw new LeaseNotFoundException(id);
            }
            requireOn(caller, tree, Tree.WRITE, keysToCheck(caller, tree, id));
            return store.revoke(new RevokeLeases(List.of(id)));
        })).thenApply(revoked -> {
            if (revoked.ids().isEmpty()) {
                throw new LeaseNotFoundException(id);
            }
            return revoked.revision();
        });
    }

    /** Tells whether a lease is one of a tree, or the time to live of one of its keys. */
    private boolean belongs(ReadView view, Tree tree, LeaseId id) {
        return LeaseMarker.exists(view, tree, id) || store.keysOf(id).stream().anyMatch(tree::contains);
    }

    /** Refuses a caller that may not write all keys of a lease: with a key of a stranger, its holder could no longer revoke it. */
    void checkAttaching(Caller caller, Tree tree, LeaseId id) {
        List<Key> keys = keysToCheck(caller, tree, id);
        requireOn(caller, tree, Tree.WRITE, keys);
        KeyLimits.checkMost("lease", keys.size(), KeyLimits.MAX_CHECKED_LEASE_KEYS, " keys");
    }

    private List<Key> keysToCheck(Caller caller, Tree tree, LeaseId id) {
        return tree.allows(caller, Tree.WRITE, KeyRange.ALL)
                ? List.of()
                : within(tree, store.keysOf(id));
    }

    /** The refusal names no key, since the caller may not even be allowed to see it. */
    private static void requireOn(Caller caller, Tree tree, Role needed, List<Key> keys) {
        if (!keys.stream().allMatch(key -> tree.allows(caller, needed, KeyRange.of(key)))) {
            tree.require(caller, needed, KeyRange.ALL);
        }
    }

    private static List<Key> within(Tree tree, List<Key> stored) {
        return stored.stream().filter(tree::contains).map(tree::relative).toList();
    }

    /** Gives a lease its full time to live again, and returns that time; empty if the tree has no such lease (any more). */
    public CompletableFuture<Optional<Duration>> keepAlive(Caller caller, Tree tree, LeaseId id) {
        tree.requireSomewhere(caller, Tree.WRITE);
        if (belongs(store.view(), tree, id)) {
            return renew(id);
        }
        // Another member may have granted it a moment ago.
        return store.linearizableView()
                .thenCompose(view -> belongs(view, tree, id)
                        ? renew(id)
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletableFuture<Optional<Duration>> renew(LeaseId id) {
        return store.keepAlive(List.of(id))
                .thenApply(gone -> gone.isEmpty() ? store.findLease(id).map(Lease::ttl) : Optional.empty());
    }

    /**
     * Tells how long a lease of a tree, or that of one of its keys, has to live; empty if there is none.
     *
     * @param withKeys whether to name its keys, all of which the caller must then be allowed to read
     */
    public CompletableFuture<Optional<LeaseStatus>> status(Caller caller, Tree tree, LeaseId id, boolean withKeys) {
        tree.requireSomewhere(caller, Tree.READ);
        Key marker = LeaseMarker.key(tree, id);
        return store.leaseStatus(id).thenApply(found -> found
                .filter(status -> status.keys().stream().anyMatch(key -> key.equals(marker) || tree.contains(key)))
                .map(status -> {
                    List<Key> keys = withKeys ? within(tree, status.keys()) : List.of();
                    requireOn(caller, tree, Tree.READ, keys);
                    KeyLimits.checkAnswer(keys.size(), keys.stream().mapToLong(Key::size).sum());
                    return new LeaseStatus(status.lease(), status.remaining(), keys);
                }));
    }

    /** Returns the leases of a tree, in no order that means anything. */
    public CompletableFuture<List<LeaseId>> list(Caller caller, Tree tree) {
        tree.requireSomewhere(caller, Tree.READ);
        KeyRange markers = LeaseMarker.all(tree);
        return store.linearizableView().thenCompose(view -> scans.run(view, List.of(markers), () -> {
            List<KeyValue> found = view.read(markers, KeyLimits.MAX_ANSWER_KEYS + 1).keys();
            KeyLimits.checkAnswer(found.size(), 0);
            return found.stream().map(KeyValue::lease).toList();
        }));
    }
}
