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
 * Writes single keys as people and scripts do: on conditions, with a time to live, or under the next number.
 *
 * <p>A time to live is a lease of that key alone. It has no {@link LeaseMarker}, so nobody can attach other keys to it, and it can be given
 * back when the key is written again.
 */
public final class KeyEdits {

    /** How often a number is tried that another member may take first. */
    private static final int MAX_ATTEMPTS = 16;
    private static final int SEQUENCE_VERSION = 1;

    private final Store store;
    private final Keys keys;
    private final KeyLeases leases;

    /** The last number that this member has proposed, in any tree. Guarded by this. */
    private long proposed;

    /** A key as it was written, and as it was before; null if it is new. */
    public record Written(KeyValue current, @Nullable KeyValue previous) {}

    /** A key as it was before it was deleted, null if there was none; and the revision of the store afterwards. */
    public record Deleted(@Nullable KeyValue previous, Revision revision) {}

    /** Makes it. */
    public KeyEdits(Store store, Keys keys, KeyLeases leases) {
        this.store = store;
        this.keys = keys;
        this.leases = leases;
    }

    /** Waits for a future of this package, for edges whose threads may wait. Throws what it has failed with. */
    public static <T> T await(CompletableFuture<T> future) {
        return Outcome.await(future);
    }

    /**
     * Writes a key. Fails with {@link ConditionFailedException} unless all conditions hold.
     *
     * @param ttl after which it is deleted; null to keep it, whatever it had before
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

    /** Returns what a change has replaced, and gives its time to live back unless the key has kept it. */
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
     * Creates a key of a prefix and 20 digits. It sorts after all that were created so before, deleted ones too; numbers are skipped.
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
     * The tree notes the last number, and takes only a greater one. Numbers are proposed in their order, under the lock, so callers of one
     * member do not get in each other's way. Who has lost to another member leaps further each time.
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
