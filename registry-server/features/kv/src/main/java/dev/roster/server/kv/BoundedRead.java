package dev.roster.server.kv;

import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.OperationResult;
import dev.roster.server.store.OperationResult.KeyPut;
import dev.roster.server.store.OperationResult.KeysDeleted;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys of one response from the local replica, within the response limits. With a {@link ReadBudget}, the
 * largest range does not count towards them, and a query that has a limit is cut to them. Not thread-safe.
 */
final class BoundedRead {

    private final Store store;
    private final Tree tree;
    private final ReadView view;
    private final @Nullable ReadBudget budget;

    /** The ranges that the transaction has written so far; null unless it produced the view's revision. */
    private @Nullable List<KeyRange> written;
    private int keys;
    private long bytes;
    private int exemptKeys;
    private long exemptBytes;

    BoundedRead(Store store, Tree tree, ReadView view) {
        this(store, tree, view, null);
    }

    BoundedRead(Store store, Tree tree, ReadView view, @Nullable ReadBudget budget) {
        this.store = store;
        this.tree = tree;
        this.view = view;
        this.budget = budget;
    }

    /** Runs a query whose range is in store keys. */
    KeysFound find(KeyQuery stored, @Nullable Revision at) {
        boolean paged = budget != null && stored.limit() < Integer.MAX_VALUE;
        boolean keysOnly = stored.detail() == KeyQuery.Detail.WITHOUT_VALUE;
        // Whole keys are only references into the store, so nothing is copied before there is memory for it.
        KeyQuery query = keysOnly ? stored.detail(KeyQuery.Detail.WHOLE) : stored;
        if (budget == null || paged) {
            query = query.limit(Math.min(query.limit(), KeyLimits.MAX_ANSWER_KEYS + 1));
        }
        KeysFound found = at == null && written != null
                ? view.queryMidway(query, written)
                : CompactionMark.viewAt(store, view, tree, at).query(query);
        int taken = 0;
        long size = 0;
        for (KeyValue key : found.keys()) {
            long grown = size + tree.bytesOf(key) - (keysOnly ? key.value().size() : 0);
            if (paged && !KeyLimits.fitsAnswer(taken + 1, grown)) {
                break;
            }
            taken++;
            size = grown;
        }
        count(taken, size);
        List<KeyValue> relative = new ArrayList<>(taken);
        for (KeyValue key : found.keys().subList(0, taken)) {
            relative.add(tree.relative(keysOnly ? key.withoutValue() : key));
        }
        return new KeysFound(relative, found.more() || taken < found.keys().size(), found.count());
    }

    private void count(int rangeKeys, long rangeBytes) {
        keys += rangeKeys;
        bytes += rangeBytes;
        if (budget == null) {
            KeyLimits.checkAnswer(keys, bytes);
            return;
        }
        exemptKeys = Math.max(exemptKeys, rangeKeys);
        exemptBytes = Math.max(exemptBytes, rangeBytes);
        KeyLimits.checkAnswer(keys - exemptKeys, bytes - exemptBytes);
        budget.reserve(keys, bytes);
    }

    /** Evaluates a transaction without writing. For one with writes, this checks that its response would fit. */
    TxnResult evaluate(Txn txn) {
        boolean holds = view.holds(tree.stored(txn.compares()));
        List<OperationResult> results = new ArrayList<>();
        for (Operation operation : holds ? txn.then() : txn.otherwise()) {
            results.add(read(operation));
        }
        return new TxnResult(holds, results, view.revision());
    }

    /** Adds a transaction's reads to its result from the log. The view must be at that result's revision. */
    TxnResult complete(Txn asked, TxnResult logged) {
        written = hasWritten(logged) ? new ArrayList<>() : null;
        return merge(asked, logged);
    }

    private static boolean hasWritten(OperationResult result) {
        return switch (result) {
            case KeyPut _ -> true;
            case KeysDeleted deleted -> deleted.count() > 0;
            case KeysRead _,KeysFound _ -> false;
            case TxnResult inner -> inner.results().stream().anyMatch(BoundedRead::hasWritten);
        };
    }

    private TxnResult merge(Txn asked, TxnResult logged) {
        Iterator<OperationResult> known = logged.results().iterator();
        List<OperationResult> results = new ArrayList<>();
        for (Operation operation : logged.succeeded() ? asked.then() : asked.otherwise()) {
            results.add(switch (operation) {
                case PutKey put -> write(put, put.withPrevious(), known.next());
                case UpdateKey update -> write(update, update.withPrevious(), known.next());
                case DeleteKeys delete -> write(delete, delete.withPrevious(), known.next());
                case ReadKeys _,QueryKeys _ -> read(operation);
                case Txn inner -> merge(inner, (TxnResult) known.next());
            });
        }
        return new TxnResult(logged.succeeded(), results, logged.revision());
    }

    private OperationResult write(Operation operation, boolean withPrevious, OperationResult logged) {
        OperationResult result = withPrevious ? read(operation) : logged;
        if (written != null) {
            written.add(rangeOf(operation));
        }
        return result;
    }

    private OperationResult read(Operation operation) {
        return switch (operation) {
            case PutKey put -> replaced(previous(put, put.withPrevious()));
            case UpdateKey update -> replaced(previous(update, update.withPrevious()));
            case DeleteKeys delete -> new KeysDeleted(previous(delete, delete.withPrevious()));
            case ReadKeys read -> {
                KeysFound found = find(KeyQuery.of(rangeOf(read)).limit(read.limit()), null);
                yield new KeysRead(found.keys(), found.more());
            }
            case QueryKeys query -> find(query.query().in(rangeOf(query)), query.at());
            case Txn inner -> evaluate(inner);
        };
    }

    private static KeyPut replaced(List<KeyValue> previous) {
        return new KeyPut(previous.isEmpty() ? null : previous.getFirst());
    }

    private List<KeyValue> previous(Operation write, boolean wanted) {
        return wanted ? find(KeyQuery.of(rangeOf(write)), null).keys() : List.of();
    }

    private KeyRange rangeOf(Operation operation) {
        return tree.stored(TreeTxn.rangeOf(operation));
    }
}
