package dev.roster.server.store;

import dev.roster.server.store.StoreException.RevisionCompactedException;

/**
 * A place in the history of some ranges, from which its owner reads on when it is ready to. Unlike a {@link Watch} it has no task of
 * its own, and nothing is pushed at whoever cannot take it. For one thread at a time; any may close it.
 */
public interface ChangeCursor extends AutoCloseable {

    /**
     * Tells the changes after {@link #position}, until the sink has enough or a bounded number of revisions was looked at.
     *
     * @param upTo no change of a later revision is told
     * @return whether there are revisions left to look at; the owner is not woken for these
     * @throws RevisionCompactedException if changes that were not told are no longer kept
     */
    boolean read(long upTo, ChangeSink sink);

    /** Returns the revision up to which everything was told. */
    Revision position();

    /** Ends it. A waking that is under way may still arrive. */
    @Override
    void close();
}
