package dev.roster.server.store;

import dev.roster.server.store.StoreException.RevisionCompactedException;

/**
 * A position in the history of some ranges, from which the owner pulls changes. Unlike a {@link Watch} it has no task
 * of its own and pushes nothing to a slow consumer. For one thread at a time; any thread may close it.
 */
public interface ChangeCursor extends AutoCloseable {

    /**
     * Reports the changes after {@link #position}, until the sink stops or a bounded number of revisions was scanned.
     *
     * @param upTo the last revision to report
     * @return whether revisions remain to be scanned; the owner is not woken for these
     * @throws RevisionCompactedException if unreported changes have been compacted
     */
    boolean read(long upTo, ChangeSink sink);

    /** Returns the revision up to which everything was reported. */
    Revision position();

    /** Closes the cursor. A wake-up in flight may still arrive. */
    @Override
    void close();
}
