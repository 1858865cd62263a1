package dev.roster.server.store.state;

import dev.roster.server.store.Revision;
import dev.roster.server.store.RevisionCause;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers which recent revisions were created by the end of leases. Kept in memory only, and not part of the
 * replicated state. One thread writes, any thread reads.
 */
final class LeaseEnds {
    private static final int SLOTS = 8192;

    private final AtomicLongArray revisions = new AtomicLongArray(SLOTS);
    private final Revision start;

    /** @param start the last revision whose cause is unknown */
    LeaseEnds(Revision start) {
        this.start = start;
    }

    /** Call this before the revision is published. */
    void add(long revision) {
        revisions.set(slot(revision), revision);
    }

    RevisionCause causeOf(Revision revision) {
        long latest = revisions.get(slot(revision.value()));
        if (!revision.isAfter(start) || latest > revision.value()) {
            return RevisionCause.UNKNOWN;
        }
        return latest == revision.value() ? RevisionCause.LEASE_END : RevisionCause.WRITE;
    }

    private static int slot(long revision) {
        return (int) (revision % SLOTS);
    }
}
