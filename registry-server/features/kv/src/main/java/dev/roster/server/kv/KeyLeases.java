package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.CommandResult.LeaseGranted;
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

/** The leases of trees. They are store leases with the same ids; a {@link LeaseMarker} ties each to its tree. */
public final class KeyLeases {

    private final Store store;
    private final KeyQuota quota;
    private final Scans scans;
    private final LongSupplier random;

    /** A granted lease and the store revision at that time. */
    public record Granted(LeaseId id, Duration ttl, Revision revision) {}

    /** Creates the service; {@code random} generates lease ids. */
    public KeyLeases(Store store, KeyQuota quota, Scans scans, LongSupplier random) {
        this.store = store;
        this.quota = quota;
        this.scans = scans;
        this.random = random;
    }

    /**
     * Grants a lease. Fails with {@link LeaseExistsException} if the id is in use.
     *
     * @param id {@link LeaseId#NONE} to have one chosen
     * @param ttl {@link GrantLease#MIN_TTL} to {@link GrantLease#LONGEST_TTL}
     */
    public CompletableFuture<Granted> grant(Caller caller, Tree tree, LeaseId id, Duration ttl) {
        tree.requireSomewhere(caller, Tree.WRITE);
        quota.admitLease(tree);
        // Separate proposals: if the id were in use, the marker would claim another owner's lease for this tree.
        return withLease(id, ttl, granted -> store.commit(Txn.of(LeaseMarker.put(tree, granted)))
                .thenApply(marked -> new Granted(granted, ttl, marked.revision())));
    }

    /** Grants a lease without a marker and attaches something to it. If that is rejected, the lease is revoked. */
    public <T> CompletableFuture<T> withLease(LeaseId id, Duration ttl,
            Function<LeaseId, CompletableFuture<T>> attach) {
        if (ttl.compareTo(GrantLease.MIN_TTL) < 0 || ttl.compareTo(GrantLease.LONGEST_TTL) > 0) {
            throw new InvalidArgumentException("ttl", ttl, "1 to " + GrantLease.LONGEST_TTL.toSeconds() + " seconds");
        }
        Function<LeaseId, CompletableFuture<T>> step = Steps.carried(attach);
        CompletableFuture<LeaseId> granted = AuditContext
                .outside(() -> id.isNone() ? store.grant(ttl, random) : store.grant(new GrantLease(id, ttl)))
                .thenApply(LeaseGranted::id);
        return granted.thenCompose(lease -> granted.thenCompose(step).whenComplete((_, failure) -> {
            if (failure != null && leavesUnused(Steps.causeOf(failure))) {
                discard(lease);
            }
        }));
    }

    /** An expired lease is left alone, since its id may have been reused. */
    private static boolean leavesUnused(Throwable failure) {
        return !(failure instanceof OutcomeUnknownException || failure instanceof LeaseNotFoundException);
    }

    /** Revokes an unused lease in the background. If that fails, the lease expires by itself. */
    public void discard(LeaseId id) {
        var _ = AuditContext.outside(() -> store.revoke(new RevokeLeases(List.of(id))));
    }

    /**
     * Revokes a lease and deletes its keys, all of which the caller must be allowed to write. Fails with
     * {@link LeaseNotFoundException}.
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

    /** Returns whether a lease belongs to a tree, or is the TTL of one of its keys. */
    private boolean belongs(ReadView view, Tree tree, LeaseId id) {
        return LeaseMarker.exists(view, tree, id) || store.keysOf(id).stream().anyMatch(tree::contains);
    }

    /** Requires write access to all keys of a lease: another caller's key would stop its holder from revoking it. */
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

    /** The error names no key, since the caller may not be allowed to see it. */
    private static void requireOn(Caller caller, Tree tree, Role needed, List<Key> keys) {
        if (!keys.stream().allMatch(key -> tree.allows(caller, needed, KeyRange.of(key)))) {
            tree.require(caller, needed, KeyRange.ALL);
        }
    }

    private static List<Key> within(Tree tree, List<Key> stored) {
        return stored.stream().filter(tree::contains).map(tree::relative).toList();
    }

    /** Renews a lease and returns its TTL; empty if the tree has no such lease. */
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
     * Returns the remaining time of a lease of the tree or of one of its keys; empty if there is none.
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

    /** Returns the leases of a tree, in no particular order. */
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
