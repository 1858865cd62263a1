package dev.roster.server.store.state;

import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A position in the history, which the dispatcher of {@link WatchHub} marks when a later revision affects it. */
final class HistoryCursor implements ChangeCursor {

    /** Revisions scanned before yielding the thread. */
    private static final int LOOKED_AT_PER_READ = 16_384;

    private static final long NONE = 0;

    private final WatchHub hub;
    private final long id;
    private final RangeSet ranges;
    private final Runnable wake;

    /**
     * The first unread revision that may affect this cursor, or NONE. Set by the dispatcher and the reader. Starts at
     * the cursor's beginning: the dispatcher sees the cursor before its first read, and would otherwise mark a later
     * one.
     */
    private final AtomicLong pending;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Confined to the reader. */
    private Revision told;

    HistoryCursor(WatchHub hub, long id, RangeSet ranges, Revision after, Runnable wake) {
        this.hub = hub;
        this.id = id;
        this.ranges = ranges;
        this.wake = wake;
        this.told = after;
        this.pending = new AtomicLong(after.value() + 1);
    }

    long id() {
        return id;
    }

    RangeSet ranges() {
        return ranges;
    }

    /** Notes that a revision concerns this cursor, unless an earlier one is noted. Never waits. */
    void mark(long revision) {
        if (!isMarked() && pending.compareAndSet(NONE, revision)) {
            try {
                wake.run();
            } catch (RejectedExecutionException e) {
                // The thread of the owner is stopping. The dispatcher has to go on for the others.
            }
        }
    }

    /** Skips all dispatched revisions, unless one affects this cursor. Returns whether it skipped. */
    boolean skip() {
        long dispatched = hub.dispatched();
        if (isMarked()) {
            return false;
        }
        told = new Revision(Math.max(told.value(), dispatched));
        return true;
    }

    boolean isMarked() {
        return pending.get() != NONE;
    }

    @Override
    public boolean read(long upTo, ChangeSink sink) {
        // The order matters. Everything dispatched before the mark is taken has been marked, and every marked revision
        // is visible afterwards. So once it has read all visible revisions, this cursor only has later marks to handle.
        long dispatched = hub.dispatched();
        long from = pending.getAndSet(NONE);
        Revision present = hub.machine().view().revision();
        long after = Math.max(told.value(), from == NONE ? dispatched : from - 1);
        told = new Revision(after);
        try {
            readOn(upTo, sink);
        } catch (RevisionCompactedException e) {
            Revision unchanged = hub.machine().skipUnchanged(told, ranges);
            if (!unchanged.isAfter(told)) {
                // It came from the sink.
                throw e;
            }
            told = new Revision(Math.max(told.value(), Math.min(unchanged.value(), upTo)));
        }
        boolean more = present.isAfter(told);
        if (more) {
            pending.set(told.value() + 1);
        }
        return more;
    }

    /** Advances with each report, so that a compaction in the middle repeats none. */
    private void readOn(long upTo, ChangeSink sink) {
        int most = Math.clamp(upTo - told.value(), 0, LOOKED_AT_PER_READ);
        told = hub.machine().readChanges(told, most, ranges, (revision, events) -> {
            boolean goOn = sink.changed(revision, events);
            told = revision;
            return goOn;
        });
    }

    @Override
    public Revision position() {
        return told;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            hub.remove(this);
        }
    }
}
