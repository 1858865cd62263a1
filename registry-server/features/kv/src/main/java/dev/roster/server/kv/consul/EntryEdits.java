package dev.roster.server.kv.consul;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyEdits.Deleted;
import dev.roster.server.kv.KeyEdits.Written;
import dev.roster.server.kv.KeyException.ConditionFailedException;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.OperationResult;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Changes Consul entries through Roster's API. Keeps flags and locks, which are advisory in Consul. Thread-safe. */
public final class EntryEdits {

    private final Store store;
    private final Layout layout;
    private final KeyQuota quota;

    public EntryEdits(Store store, NamespaceName namespace, KeyQuota quota) {
        this.store = store;
        this.layout = new Layout(namespace);
        this.quota = quota;
    }

    public Tree tree() {
        return layout.tree;
    }

    /** Writes a value. Throws {@link ConditionFailedException} unless all conditions on the key hold. */
    public Written put(Caller caller, Key key, Value value, List<Compare> conditions) {
        tree().require(caller, Tree.WRITE, KeyRange.of(key));
        String name = Entry.checked(key.utf8());
        KeyLimits.checkMost("value", value.size(), Entry.MAX_VALUE_BYTES, " bytes");
        Key stored = layout.values.key(name);
        Optional<KeyValue> before = store.view().find(stored);
        if (before.isEmpty() && ("/" + name).contains("//")) {
            throw new InvalidArgumentException("key", name,
                    "a name before each slash, or Consul's clients cannot ask for it");
        }
        quota.admit(tree().namespace(), before.isEmpty() ? 1 : 0,
                (long) key.size() + value.size() - before.map(tree()::bytesOf).orElse(0L));
        List<OperationResult> results = change(key, conditions, Layout.put(stored, value), "written").results();
        return new Written(Objects.requireNonNull(found(results.getLast())), found(results.getFirst()));
    }

    /** Deletes a key, if it exists. Throws {@link ConditionFailedException} unless all conditions on the key hold. */
    public Deleted delete(Caller caller, Key key, List<Compare> conditions) {
        tree().require(caller, Tree.WRITE, KeyRange.of(key));
        String name = Entry.checked(key.utf8());
        TxnResult result = change(key, conditions,
                unlessEmpty(KeyRange.of(layout.values.key(name)), layout.deletion(name)), "deleted");
        return new Deleted(found(result.results().getFirst()), result.revision());
    }

    /**
     * Deletes the keys of a prefix if all conditions on them hold.
     *
     * @param prefix null for all keys
     * @return the result; on success, its first entry has the number of deleted keys
     */
    public TxnResult deleteAll(Caller caller, @Nullable Key prefix, List<Compare> conditions) {
        String name = prefix == null ? "" : Entry.checked(prefix.utf8());
        tree().require(caller, Tree.WRITE, Layout.granted(name));
        AuditContext.note(Keys.named(Layout.granted(name)), "", "deleted");
        KeyRange values = layout.values.below(name);
        return Outcome.await(store.commit(Txn.when(tree().stored(conditions), new DeleteKeys(values, false),
                unlessEmpty(values, List.of(new DeleteKeys(layout.attributes.below(name), false),
                        Layout.mark(layout.cleared.key(name)))))));
    }

    /** A tombstone without a deletion would make applications reload. */
    private static Txn unlessEmpty(KeyRange range, List<Operation> deletion) {
        return new Txn(List.of(new Compare(range, Compare.Field.VERSION, Compare.Relation.EQUAL, 0, null)), List.of(),
                deletion);
    }

    /** The first result is the key before the change, and the last is the key after it. */
    private TxnResult change(Key key, List<Compare> conditions, Operation write, String noted) {
        AuditContext.note(Keys.named(KeyRange.of(key)), "", noted);
        Operation read = new ReadKeys(KeyRange.of(tree().stored(key)), 1);
        TxnResult result = Outcome
                .await(store.commit(new Txn(tree().stored(conditions), List.of(read, write, read), List.of(read))));
        if (!result.succeeded()) {
            throw new ConditionFailedException(key, found(result.results().getFirst()), result.revision());
        }
        return result;
    }

    private @Nullable KeyValue found(OperationResult read) {
        return ((KeysRead) read).keys().stream().findFirst().map(tree()::relative).orElse(null);
    }
}
