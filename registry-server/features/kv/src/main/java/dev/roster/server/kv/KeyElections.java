package dev.roster.server.kv;

import dev.roster.server.kv.KeyException.NotLeaderException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Elections and locks with etcd's key recipe, so that clients running the recipe themselves share the same queue. A
 * candidate puts the key {@code <prefix><lease in hex>} with its lease. The oldest key below the prefix is the leader
 * or lock holder.
 */
public final class KeyElections {

    /** The TTL for a candidate that brings no lease, as in etcd. Nothing renews it. */
    private static final Duration DEFAULT_TTL = Duration.ofSeconds(60);

    private final Store store;
    private final Keys keys;
    private final KeyLeases leases;
    private final KeyWatches watches;
    private final Executor executor;

    /** The key of a candidate, and a revision at which it was the oldest. */
    public record Won(KeyValue key, Revision revision) {}

    /** Creates the service; {@code executor} runs the candidates' checks for their turn. */
    public KeyElections(Store store, Keys keys, KeyLeases leases, KeyWatches watches, Executor executor) {
        this.store = store;
        this.keys = keys;
        this.leases = leases;
        this.watches = watches;
        this.executor = executor;
    }

    /**
     * Joins the queue. A lease that is already queued keeps its place.
     *
     * @param lease {@link LeaseId#NONE} for a new one of a minute
     * @param value what to proclaim; null for a lock
     * @return completes when the candidate wins; fails with {@link LeaseNotFoundException} if its key is deleted first.
     *     Cancelling it leaves the queue
     */
    public CompletableFuture<Won> campaign(Caller caller, Tree tree, Key prefix, LeaseId lease, @Nullable Value value) {
        tree.require(caller, Tree.WRITE, KeyRange.prefix(KeyLimits.checked(prefix)));
        CompletableFuture<LeaseId> leased = lease.isNone()
                ? AuditContext.outside(() -> leases.grant(caller, tree, lease, DEFAULT_TTL))
                        .thenApply(KeyLeases.Granted::id)
                : CompletableFuture.completedFuture(lease);
        CompletableFuture<Won> won = new CompletableFuture<>();
        var _ = leased.thenCompose(Steps.carried(id -> enter(caller, tree, prefix, id, value)))
                .thenAccept(entered -> new Candidate(caller, tree, prefix, entered, won).begin())
                .exceptionally(failure -> {
                    won.completeExceptionally(Steps.causeOf(failure));
                    return null;
                });
        return won;
    }

    private CompletableFuture<TxnResult> enter(Caller caller, Tree tree, Key prefix, LeaseId lease,
            @Nullable Value value) {
        // With a sign, as Go prints it.
        Key key = prefix.concat(Key.of(Long.toString(lease.value(), 16)));
        Operation read = new ReadKeys(KeyRange.of(key), 1);
        Operation put = new PutKey(key, value == null ? Value.EMPTY : value, lease, false);
        List<Operation> repeat = value == null
                ? List.of(read)
                : List.of(new Txn(List.of(Compare.valueIs(key, value)), List.of(), List.of(put)), read);
        TreeTxn txn = new TreeTxn(caller, tree, new Txn(List.of(Compare.exists(key)), repeat, List.of(put, read)),
                LeaseId.NONE);
        // A retried call leaves the key unchanged, so it signals itself by rewriting its lease's marker.
        txn.alsoWrite(Compare.exists(LeaseMarker.key(tree, lease)), LeaseMarker.put(tree, lease));
        return keys.write(txn);
    }

    /**
     * Gives a leader's key another value. Fails with {@link NotLeaderException} unless the key exists and was created at that revision.
     *
     * @return the revision of the change
     */
    public CompletableFuture<Revision> proclaim(Caller caller, Tree tree, Key key, long created, LeaseId lease,
            Value value) {
        return keys.commit(caller, tree, Txn.when(createdAt(key, created), new PutKey(key, value, lease, false)))
                .thenApply(result -> {
                    if (!result.succeeded()) {
                        throw new NotLeaderException(key);
                    }
                    return result.revision();
                });
    }

    /** Deletes a candidate's key if it was created at that revision, and returns the revision of the store afterwards. */
    public CompletableFuture<Revision> resign(Caller caller, Tree tree, Key key, long created) {
        return keys.commit(caller, tree, Txn.when(createdAt(key, created), new DeleteKeys(key).withoutPrevious()))
                .thenApply(TxnResult::revision);
    }

    private static List<Compare> createdAt(Key key, long created) {
        return List.of(Compare.exists(key),
                new Compare(KeyRange.of(key), Compare.Field.CREATED, Compare.Relation.EQUAL, created, null));
    }

    /** Finds the key of the leader, or none. */
    public CompletableFuture<Keys.Found> leader(Caller caller, Tree tree, Key prefix) {
        return keys.range(caller, tree, oldest(KeyRange.prefix(prefix)), null, true);
    }

    private static KeyQuery oldest(KeyRange line) {
        return KeyQuery.of(line).ascending(KeyQuery.Field.CREATED).limit(1);
    }

    /** Watches the leader and its value; {@code ready} is as in {@link KeyWatches#open}. */
    public LeaderWatch observe(Caller caller, Tree tree, Key prefix, Runnable ready) {
        KeyRange line = KeyRange.prefix(prefix);
        tree.require(caller, Tree.READ, line);
        KeyQuery query = oldest(tree.stored(line));
        return new LeaderWatch(watches.open(caller, tree, line, 0, ready),
                revision -> store.viewAt(revision).query(query).keys().stream().findFirst().map(tree::relative));
    }

    /** A waiting candidate. It watches its own key and its predecessor's, so a deletion wakes only one. */
    private final class Candidate {

        private final Caller caller;
        private final Tree tree;
        private final KeyValue own;
        private final KeyRange line;
        private final KeyQuery before;
        private final CompletableFuture<Won> won;
        private volatile @Nullable KeyWatch watch;

        Candidate(Caller caller, Tree tree, Key prefix, TxnResult entered, CompletableFuture<Won> won) {
            this.caller = caller;
            this.tree = tree;
            this.own = ((KeysRead) entered.results().getLast()).keys().getFirst();
            this.line = KeyRange.prefix(prefix);
            this.before = KeyQuery.of(tree.stored(line)).created(0, own.created().value() - 1)
                    .descending(KeyQuery.Field.CREATED).limit(1);
            this.won = won;
        }

        void begin() {
            var _ = won.whenComplete((_, failure) -> {
                stopWatching();
                if (failure != null) {
                    var _ = AuditContext.outside(() -> keys.write(leaving()));
                }
            });
            wake();
        }

        /**
         * Clients retry after a broken connection, possibly on another member, and all calls of a lease share the key.
         * One call must not delete what another has won, so after a retry the key is deleted only while an older one is
         * ahead of it.
         */
        private TreeTxn leaving() {
            long created = own.created().value();
            List<Compare> same = createdAt(own.key(), created);
            List<Operation> delete = List.of(new DeleteKeys(own.key()).withoutPrevious());
            Compare oldest = new Compare(line, Compare.Field.CREATED, Compare.Relation.GREATER, created - 1, null);
            Txn ifWaiting = Txn.when(same, new Txn(List.of(oldest), List.of(), delete));
            TreeTxn txn = new TreeTxn(caller, tree, new Txn(same, delete, List.of(ifWaiting)), LeaseId.NONE);
            txn.alsoCompare(new Compare(KeyRange.of(LeaseMarker.key(tree, own.lease())), Compare.Field.MODIFIED,
                    Compare.Relation.LESS, created, null));
            return txn;
        }

        private void wake() {
            executor.execute(this::look);
        }

        private synchronized void look() {
            try {
                while (!won.isDone() && mayHaveMoved()) {
                    findPlace(store.view());
                }
            } catch (RuntimeException e) {
                // Top of the task: on any failure, the candidate must not wait forever.
                won.completeExceptionally(e);
            }
            if (won.isDone()) {
                stopWatching();
            }
        }

        private boolean mayHaveMoved() {
            KeyWatch open = watch;
            if (open == null) {
                return true;
            }
            try {
                KeyWatch.Batch batch = open.poll(1);
                return batch.more() || !batch.changes().isEmpty();
            } catch (RevisionCompactedException e) {
                return true;
            }
        }

        private void findPlace(ReadView view) {
            stopWatching();
            KeyValue present = view.find(tree.stored(own.key())).filter(key -> key.created().equals(own.created()))
                    .orElseThrow(() -> new LeaseNotFoundException(own.lease()));
            List<KeyValue> ahead = view.query(before).keys();
            if (ahead.isEmpty()) {
                won.complete(new Won(tree.relative(present), view.revision()));
            } else {
                watch = watches.openForCandidate(caller, tree,
                        List.of(KeyRange.of(own.key()), KeyRange.of(tree.relative(ahead.getFirst().key()))), view,
                        this::wake);
            }
        }

        private void stopWatching() {
            KeyWatch open = watch;
            if (open != null) {
                open.close();
            }
        }
    }
}
