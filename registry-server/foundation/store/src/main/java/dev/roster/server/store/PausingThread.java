package dev.roster.server.store;

/**
 * A thread of a small pool that lets other threads run while it waits for the store. {@link Outcome} calls both
 * methods, on the thread itself.
 */
public interface PausingThread {

    /** The thread is about to wait. */
    void pause();

    /** The thread is about to resume; blocks until it may. */
    void resume();
}
