package dev.roster.server.store.state;

import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Watch.WatchFilter;
import dev.roster.server.store.Watch.WatchListener;
import dev.roster.server.store.Watch;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All watches of one replica.
 *
 * <p>Applying a command only wakes the dispatcher, which runs on the executor: it reads the history from where it
 * stopped, looks up the watches of the changed keys, and marks each with the first revision that affects it. A marked
 * watch then reads the same history at its own pace. So nothing is queued or copied per watch, a slow watch delays only
 * itself, and its lag is bounded by the retained history. An unaffected watch does no work: being unmarked proves that
 * it has missed nothing up to {@link #dispatched}. Puts that would mark no watch wake no thread at all.
 */
final class WatchHub implements ApplyListener {

    /** Revisions dispatched before yielding to other tasks of the executor. */
    private static final int REVISIONS_PER_RUN = 1024;
    /** Cursors that the apply thread looks at before it leaves a command to the dispatcher. */
    private static final int CURSORS_PER_COMMAND = 8;

    private final StateMachine machine;
    private final Executor executor;
    private final RangeIndex<HistoryCursor> index = new RangeIndex<>();
    private final AtomicLong watches = new AtomicLong();
    private final SerialTask dispatcher;

    /** All cursors affected by revisions up to this one are marked. A race may lower it, which only repeats work. */
    private volatile long dispatched;

    WatchHub(StateMachine machine, Executor executor) {
        this.machine = machine;
        this.executor = executor;
        this.dispatcher = new SerialTask(executor, this::dispatch);
        this.dispatched = machine.view().revision().value();
        machine.addListener(this);
    }

    /** Begins a watch, as {@link Store#watch} says. */
    Watch watch(List<KeyRange> ranges, Revision after, WatchFilter filter, WatchListener listener) {
        RangeSet keys = setOf(ranges);
        RunningWatch watch = new RunningWatch(this, watches.incrementAndGet(), keys, start(keys, after), filter,
                listener);
        add(watch.cursor());
        watch.begin();
        return watch;
    }

    private Revision start(RangeSet keys, Revision after) {
        try {
            return machine.viewAt(after).revision();
        } catch (RevisionCompactedException _) {
            return machine.skipUnchanged(after, keys);
        }
    }

    /** Opens a cursor, as {@link Store#cursor} says. */
    ChangeCursor cursor(List<KeyRange> ranges, Revision after, Runnable wake) {
        HistoryCursor cursor = new HistoryCursor(this, watches.incrementAndGet(), setOf(ranges), after, wake);
        add(cursor);
        return cursor;
    }

    private static RangeSet setOf(List<KeyRange> ranges) {
        if (ranges.isEmpty()) {
            throw new InvalidCommandException("ranges", "empty", "at least one range");
        }
        return RangeSet.of(ranges);
    }

    private void add(HistoryCursor cursor) {
        for (KeyRange range : cursor.ranges().ranges()) {
            index.add(range, cursor.id(), cursor);
        }
    }

    void remove(HistoryCursor cursor) {
        for (KeyRange range : cursor.ranges().ranges()) {
            index.remove(range, cursor.id());
        }
    }

    StateMachine machine() {
        return machine;
    }

    Executor executor() {
        return executor;
    }

    /** Returns the revision up to which all affected cursors are marked. */
    long dispatched() {
        return dispatched;
    }

    @Override
    public void applied(@Nullable Command command, @Nullable CommandResult result) {
        boolean refused = command != null && result == null;
        if (refused || index.isEmpty()) {
            return;
        }
        long present = machine.view().revision().value();
        if (dispatched == present - 1 && command instanceof Txn txn && result instanceof TxnResult done
                && txn.leases().released().isEmpty()
                && marksNothing(done.succeeded() ? txn.then() : txn.otherwise())) {
            dispatched = present;
        } else if (command == null || dispatched != present) {
            dispatcher.wake();
        }
    }

    /** A branch without operations has no revision of its own: the present one belongs to an earlier command. */
    private boolean marksNothing(List<Operation> branch) {
        int[] seen = {0};
        Predicate<HistoryCursor> needsDispatcher = cursor -> !cursor.isMarked() || ++seen[0] > CURSORS_PER_COMMAND;
        for (Operation operation : branch) {
            if (!(operation instanceof PutKey put) || index.anyAt(put.key(), needsDispatcher)) {
                return false;
            }
        }
        return !branch.isEmpty();
    }

    private boolean dispatch() {
        // Read before the index is found empty: a watch that comes later looks at this revision by itself.
        long present = machine.view().revision().value();
        if (index.isEmpty()) {
            dispatched = present;
            return false;
        }
        try {
            return dispatchRevisions();
        } catch (RevisionCompactedException e) {
            long lost = dispatched + 1;
            index.forEach(watch -> watch.mark(lost));
            dispatched = e.oldest().value();
            return true;
        }
    }

    private boolean dispatchRevisions() {
        for (int i = 0; i < REVISIONS_PER_RUN; i++) {
            Revision before = new Revision(dispatched);
            long next = before.value() + 1;
            Revision reached = machine.readChanges(before, 1, RangeSet.ALL, (_, events) -> {
                events.forEach(event -> index.forEachAt(event.key(), watch -> watch.mark(next)));
                return true;
            });
            if (reached.equals(before)) {
                return false;
            }
            dispatched = next;
        }
        return true;
    }
}
