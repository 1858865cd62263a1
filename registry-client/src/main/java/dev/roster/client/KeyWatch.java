package dev.roster.client;

/**
 * Keys that are being followed. When its stream breaks, it resumes at any member after the last revision that it has told.
 *
 * <p>It has a connection and a thread of its own, so follow a prefix rather than many keys. The stream of {@link WatchOperations}
 * would not do: that one skips to a new snapshot whenever more is followed, and discovery must not stop because keys are refused.
 */
public interface KeyWatch extends AutoCloseable {

    /** Returns how its stream is doing. A later watch that begins at the status's revision misses nothing. */
    WatchStatus status();

    /** Stops following, as closing the client does. A listener that is running on another thread is interrupted. */
    @Override
    void close();
}
