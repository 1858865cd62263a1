package dev.roster.server.store.raft.consensus;

import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The last log entry that the state really has, and the store's revision after each recent entry. Atomix's own index also
 * counts entries that it has skipped. Thread-safe.
 */
public final class AppliedIndex {

    /** Some seconds at the highest rate of entries. */
    private static final int KEPT = 16 * 1024;

    private final LongSupplier revision;
    private final long[] revisions = new long[KEPT];
    private long first = 1;
    private long last;

    /**
     * Starts before the first entry.
     *
     * @param revision the store's present revision
     */
    public AppliedIndex(LongSupplier revision) {
        this.revision = revision;
    }

    public synchronized long last() {
        return last;
    }

    public synchronized boolean isNext(long index) {
        return index == last + 1;
    }

    /** Records that an entry is applied, unless the state lacks earlier ones; returns whether it did. */
    synchronized boolean advanceTo(long index) {
        if (!isNext(index)) {
            return false;
        }
        last = index;
        revisions[(int) (index % KEPT)] = revision.getAsLong();
        return true;
    }

    /** Records that the state is that of a snapshot. */
    public synchronized void restored(long index) {
        last = index;
        forgetRevisions();
    }

    /** Call when the store's contents are replaced: earlier revisions then mean something else. */
    public synchronized void forgetRevisions() {
        first = last + 1;
    }

    /** Returns the revision after an entry; empty if that is not applied yet, or too old. */
    public synchronized OptionalLong revisionAfter(long index) {
        return index < first || index > last || index <= last - KEPT
                ? OptionalLong.empty()
                : OptionalLong.of(revisions[(int) (index % KEPT)]);
    }
}
