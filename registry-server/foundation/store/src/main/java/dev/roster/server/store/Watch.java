package dev.roster.server.store;

import java.util.List;

/** A running watch. */
public interface Watch extends AutoCloseable {

    /**
     * Requests one call of {@link WatchListener#onProgress}, after all pending events. Without it, a watch that matches
     * nothing never learns of new revisions. Returns immediately.
     */
    void requestProgress();

    /**
     * Closes the watch. No listener call starts after this returns. Waits for a call in progress on another thread; if
     * the listener itself closes the watch, that call is the last.
     */
    @Override
    void close();

    /** Which changes a watch receives. */
    enum WatchFilter {

        /** All of them. */
        ALL,

        /** Keys that are written. */
        PUTS,

        /** Keys that are deleted. */
        DELETIONS;

        /** Returns those of some events that are wanted, in their order. */
        public List<KeyEvent> of(List<KeyEvent> events) {
            return switch (this) {
                case ALL -> events;
                case PUTS -> events.stream().filter(event -> event.current() != null).toList();
                case DELETIONS -> events.stream().filter(event -> event.current() == null).toList();
            };
        }
    }

    /**
     * Receives what a watch sees. It must not throw: that ends the watch. Calls for one watch come one at a time, in revision order, on a thread that is not the
     * one that applies commands; a listener that is slow delays only itself.
     */
    interface WatchListener {

        /**
         * Called with all changes of one revision to the watched ranges.
         *
         * @param revision greater than that of every call before
         * @param events at least one, in the order of the transaction
         */
        void onEvents(Revision revision, List<KeyEvent> events);

        /**
         * Called when all events up to a revision have been delivered and none is pending: after the initial catch-up,
         * after events, and on {@link Watch#requestProgress}; not for each revision.
         *
         * @param revision the revision that the replica has reached
         */
        default void onProgress(Revision revision) {}

        /**
         * Called when the watch ends because undelivered changes have been compacted. It is the last call.
         *
         * @param oldest the oldest revision that a new watch may start at
         */
        void onCompacted(Revision oldest);
    }
}
