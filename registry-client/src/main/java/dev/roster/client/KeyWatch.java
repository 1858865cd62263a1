package dev.roster.client;

/**
 * A watch on keys. When its stream breaks, it resumes at any member after the last revision that it has delivered.
 *
 * <p>It has a connection and a thread of its own, so watch a prefix rather than many keys. The stream of
 * {@link WatchOperations} is not used: it skips to a new snapshot whenever a subscription is added, and discovery must
 * not stop because access to keys is denied.
 */
public interface KeyWatch extends AutoCloseable {

    /** Returns the status of its stream. A later watch that begins at the status's revision misses nothing. */
    WatchStatus status();

    /** Stops watching, as closing the client does. A listener that is running on another thread is interrupted. */
    @Override
    void close();
}
