package dev.roster.server.feed;

import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;

/**
 * Provides the read consistency that a caller requests. Features read the local replica, which only moves forward, so a
 * read after waiting here sees at least the awaited revision. Thread-safe.
 */
public final class ReadFence {
    private final Store store;

    public ReadFence(Store store) {
        this.store = store;
    }

    /** Returns the revision that this member's replica has reached, without waiting. */
    public long current() {
        return store.view().revision().value();
    }

    /**
     * Waits until this member's replica is fresh enough.
     *
     * @param linearizable whether it must include every write acknowledged before this call
     * @param minRevision a revision that it must show, 0 for any
     * @return the revision that it has reached
     * @throws dev.roster.server.store.StoreException.RevisionAheadException if it has not reached {@code minRevision}
     *     in time
     */
    public long await(boolean linearizable, long minRevision) {
        ReadView view = linearizable ? Outcome.await(store.linearizableView()) : store.view();
        if (view.revision().value() < minRevision) {
            view = Outcome.await(store.viewNotBefore(new Revision(minRevision)));
        }
        return view.revision().value();
    }
}
