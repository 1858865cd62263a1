package dev.roster.server.kv;

import dev.roster.server.kv.KeyException.ConditionFailedException;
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
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.OperationResult;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Single-key writes for users and scripts: conditional, with a TTL, or with a sequence number.
 *
 * <p>A TTL is a lease for that key alone. It has no {@link LeaseMarker}, so no other key can be attached to it, and it
 * can be revoked when the key is overwritten.
 */
public final class KeyEdits {

    /** Attempts to get a sequence number, which another member may take first. */
    private static final int MAX_ATTEMPTS = 16;
    private static final int SEQUENCE_VERSION = 1;

    private final Store store;
    private final Keys keys;
    private final KeyLeases leases;

    /** The last number that this member has proposed, in any tree. Guarded by this. */
    private long proposed;

    /** The new and the previous state of a key; previous is null for a new key. */
    public record Written(KeyValue current, @Nullable KeyValue previous) {}

    /** The deleted key, null if there was none, and the store revision afterwards. */
    public record Deleted(@Nullable KeyValue previous, Revision revision) {}

    public KeyEdits(Store store, Keys keys, KeyLeases leases) {
        this.store = store;
        this.keys = keys;
        this.leases = leases;
    }

    /** Blocks on a future of this package and throws its cause on failure; for edges whose threads may block. */
    public static <T> T await(CompletableFuture<T> future) {
        return Outcome.await(future);
    }

    /**
     * Writes a key. Fails with {@link ConditionFailedException} unless all conditions hold.
     *
     * @param ttl the time after which it is deleted; null for none, which also removes an earlier TTL
     */
    public CompletableFuture<Written> put(Caller caller, Tree tree, Key key, Value value, @Nullable Duration ttl,
            List<Compare> conditions) {
        tree.require(caller, Tree.WRITE, KeyRange.of(KeyLimits.checked(key)));
        return living(ttl, lease -> put(putting(caller, tree, key, value, lease, conditions), key));
    }

    /**
     * Writes a key as {@link #put} does, with a lease that exists.
     *
     * @param lease one that {@link KeyLeases#grant} gave; null to keep the lease or time to live that the key has, if any
     */
    public CompletableFuture<Written> putLeased(Caller caller, Tree tree, Key key, Value value, @Nullable LeaseId lease,
            List<Compare> conditions) {
        tree.require(caller, Tree.WRITE, KeyRange.of(key));
        Operation write = lease != null
                ? new PutKey(key, value, lease, false)
                : new Txn(List.of(Compare.exists(key)), List.of(UpdateKey.keepingLease(key, value)),
                        List.of(new PutKey(key, value)));
        return put(new TreeTxn(caller, tree, change(key, conditions, write), LeaseId.NONE), key);
    }

    private CompletableFuture<Written> living(@Nullable Duration ttl,
            Function<LeaseId, CompletableFuture<Written>> write) {
        return ttl == null ? write.apply(LeaseId.NONE) : leases.withLease(LeaseId.NONE, ttl, write);
    }

    private static TreeTxn putting(Caller caller, Tree tree, Key key, Value value, LeaseId lease,
            List<Compare> conditions) {
        return new TreeTxn(caller, tree, change(key, conditions, new PutKey(key, value, lease, false)), lease);
    }

    private CompletableFuture<Written> put(TreeTxn txn, Key key) {
        return keys.write(txn).thenApply(result -> {
            KeyValue previous = replaced(txn.tree(), key, result);
            return new Written(Objects.requireNonNull(found(result.results().getLast())), previous);
        });
    }

    /** Deletes a key, if it exists. Fails with {@link ConditionFailedException} unless all conditions hold. */
    public CompletableFuture<Deleted> delete(Caller caller, Tree tree, Key key, List<Compare> conditions) {
        tree.require(caller, Tree.WRITE, KeyRange.of(key));
        return keys.commit(caller, tree, change(key, conditions, new DeleteKeys(key).withoutPrevious()))
                .thenApply(result -> new Deleted(replaced(tree, key, result), result.revision()));
    }

    /** Returns a transaction whose first result is the key before it, and whose last is the key after it. */
    private static Txn change(Key key, List<Compare> conditions, Operation write) {
        Operation read = new QueryKeys(KeyQuery.of(KeyRange.of(key)));
        return new Txn(conditions, List.of(read, write, read), List.of(read));
    }

    private static @Nullable KeyValue found(OperationResult read) {
        List<KeyValue> found = ((KeysFound) read).keys();
        return found.isEmpty() ? null : found.getFirst();
    }

    /** Returns the replaced key, and revokes its TTL lease unless the key kept it. */
    private @Nullable KeyValue replaced(Tree tree, Key key, TxnResult result) {
        KeyValue previous = found(result.results().getFirst());
        if (!result.succeeded()) {
            throw new ConditionFailedException(key, previous, result.revision());
        }
        KeyValue current = found(result.results().getLast());
        if (previous != null && !previous.lease().isNone()
                && (current == null || !current.lease().equals(previous.lease()))
                && !LeaseMarker.exists(store.viewAt(result.revision()), tree, previous.lease())) {
            leases.discard(previous.lease());
        }
        return previous;
    }

    /**
     * Creates a sequential key: a prefix and 20 digits. It sorts after all earlier ones, even deleted ones; numbers may
     * be skipped.
     *
     * @param prefix null for none
     * @param ttl as in {@link #put}
     */
    public CompletableFuture<Written> append(Caller caller, Tree tree, @Nullable Key prefix, Value value,
            @Nullable Duration ttl) {
        tree.require(caller, Tree.WRITE, prefix == null ? KeyRange.ALL : KeyRange.prefix(KeyLimits.checked(prefix)));
        return living(ttl, lease -> append(caller, tree, prefix, value, lease, 0));
    }

    /**
     * The tree stores the last number and accepts only a greater one. Numbers are proposed in order under the lock, so
     * callers on one member do not conflict. After losing to another member, each retry doubles the step.
     */
    private synchronized CompletableFuture<Written> append(Caller caller, Tree tree, @Nullable Key prefix, Value value,
            LeaseId lease, int attempt) {
        Key sequence = tree.own("sequence");
        long last = store.view().find(sequence)
                .map(stored -> Long.parseLong(new ValueReader(stored.value(), SEQUENCE_VERSION).text("number")))
                .orElse(0L);
        proposed = Math.max(proposed, last) + (1L << attempt);
        String digits = String.format(Locale.ROOT, "%020d", proposed);
        Key key = prefix == null ? Key.of(digits) : prefix.concat(Key.of(digits));
        Value number = new ValueWriter(SEQUENCE_VERSION).text(digits).toValue();
        TreeTxn txn = putting(caller, tree, key, value, lease, List.of(Compare.absent(key)));
        txn.alsoWrite(
                last == 0
                        ? Compare.absent(sequence)
                        : new Compare(KeyRange.of(sequence), Compare.Field.VALUE, Compare.Relation.LESS, 0, number),
                new PutKey(sequence, number).withoutPrevious());
        return put(txn, key).exceptionallyCompose(Steps.carried(failure -> {
            if (!(Steps.causeOf(failure) instanceof ConditionFailedException)) {
                return CompletableFuture.failedFuture(failure);
            }
            AuditContext.note(Keys.named(KeyRange.of(key)), "", "passed over");
            return attempt + 1 < MAX_ATTEMPTS
                    ? append(caller, tree, prefix, value, lease, attempt + 1)
                    : CompletableFuture.failedFuture(Steps.busy());
        }));
    }
}
