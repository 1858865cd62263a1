package dev.roster.server.store.state;

import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.Revision;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A place in the history, which the dispatcher of {@link WatchHub} marks when a later revision concerns it. */
final class HistoryCursor implements ChangeCursor {

    /** Revisions that are looked at before others have their turn on the thread. */
    private static final int LOOKED_AT_PER_READ = 16_384;

    private static final long NONE = 0;

    private final WatchHub hub;
    private final long id;
    private final RangeSet ranges;
    private final Runnable wake;

    /**
     * The first revision that may concern this cursor and was not looked at, or NONE. Set by the dispatcher and the reader. From the
     * first it is where the cursor begins: the dispatcher, which knows of it before its first read, would otherwise note a later one.
     */
    private final AtomicLong pending;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** For the reader alone. */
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

    /** Passes over all that was dispatched, unless some of it concerns this cursor. Returns whether it did. */
    boolean skip() {
        long dispatched = hub.dispatched();
        if (isMarked()) {
            return false;
        }
        told = new Revision(Math.max(told.value(), dispatched));
        return true;
    }

    private boolean isMarked() {
        return pending.get() != NONE;
    }

    @Override
    public boolean read(long upTo, ChangeSink sink) {
        // The order matters. Whatever was dispatched before the mark is taken has been marked; and every revision that was
        // marked before is there afterwards. So having looked at all that is there, this cursor owes nothing but later marks.
        long dispatched = hub.dispatched();
        long from = pending.getAndSet(NONE);
        Revision present = hub.machine().view().revision();
        long after = Math.max(told.value(), from == NONE ? dispatched : from - 1);
        told = hub.machine().readChanges(new Revision(after), Math.clamp(upTo - after, 0, LOOKED_AT_PER_READ), ranges,
                sink);
        boolean more = present.isAfter(told);
        if (more) {
            pending.set(told.value() + 1);
        }
        return more;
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
