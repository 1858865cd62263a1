package dev.roster.server.store.state;

import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Watch;
import dev.roster.server.store.Watch.WatchFilter;
import dev.roster.server.store.Watch.WatchListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/** A watch: a history cursor, and a task that reads from it at the start and when {@link WatchHub} wakes it. */
final class RunningWatch implements Watch {

    /** Revisions delivered before yielding to other watches on the executor. */
    private static final int TOLD_PER_RUN = 128;

    private final HistoryCursor cursor;
    private final WatchFilter filter;
    private final WatchListener listener;
    private final SerialTask task;
    private final AtomicBoolean progressRequested = new AtomicBoolean();

    /** Held while the listener is called and while the watch is closed, so that no call begins after closing. */
    private final ReentrantLock calling = new ReentrantLock();

    private volatile boolean closed;

    private record Told(Revision revision, List<KeyEvent> events) {}

    RunningWatch(WatchHub hub, long id, RangeSet ranges, Revision after, WatchFilter filter,
            WatchListener listener) {
        this.filter = filter;
        this.listener = listener;
        this.task = new SerialTask(hub.executor(), this::run);
        this.cursor = new HistoryCursor(hub, id, ranges, after, task::wake);
    }

    /** Starts reading. Call after the watch is in the index, so that all later changes are marked. */
    void begin() {
        task.wake();
    }

    HistoryCursor cursor() {
        return cursor;
    }

    @Override
    public void requestProgress() {
        progressRequested.set(true);
        task.wake();
    }

    @Override
    public void close() {
        calling.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
        } finally {
            calling.unlock();
        }
        cursor.close();
    }

    private boolean run() {
        boolean sound = false;
        try {
            boolean again = readOn();
            sound = true;
            return again;
        } finally {
            if (!sound) {
                close();
            }
        }
    }

    private boolean readOn() {
        if (closed) {
            return false;
        }
        boolean requested = progressRequested.getAndSet(false);
        if (cursor.skip()) {
            if (requested) {
                call(() -> listener.onProgress(cursor.position()));
            }
            return false;
        }
        List<Told> batch = new ArrayList<>();
        boolean more = false;
        RevisionCompactedException compacted = null;
        try {
            more = cursor.read(Long.MAX_VALUE, (revision, events) -> {
                List<KeyEvent> wanted = filter.of(events);
                if (!wanted.isEmpty()) {
                    batch.add(new Told(revision, wanted));
                }
                return batch.size() < TOLD_PER_RUN;
            });
        } catch (RevisionCompactedException e) {
            compacted = e;
        }
        for (Told next : batch) {
            if (!call(() -> listener.onEvents(next.revision, next.events))) {
                return false;
            }
        }
        if (compacted != null) {
            Revision oldest = compacted.oldest();
            call(() -> listener.onCompacted(oldest));
            close();
            return false;
        }
        if (!more) {
            call(() -> listener.onProgress(cursor.position()));
        }
        return more;
    }

    private boolean call(Runnable listenerCall) {
        calling.lock();
        try {
            if (closed) {
                return false;
            }
            listenerCall.run();
            return true;
        } finally {
            calling.unlock();
        }
    }
}
