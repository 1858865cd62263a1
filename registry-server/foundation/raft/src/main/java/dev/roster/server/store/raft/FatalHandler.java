package dev.roster.server.store.raft;

/**
 * Stops the member when it can no longer guarantee correctness: an entry cannot be applied, a sync failed, or a
 * snapshot cannot be written or read. Continuing would serve wrong state or acknowledge writes that may be lost.
 */
@FunctionalInterface
public interface FatalHandler {

    /**
     * Ends the process, or in a test notes that it should have ended. Called by any thread.
     *
     * @param message what went wrong and what the operator can do
     */
    void fatal(String message, Throwable cause);
}
