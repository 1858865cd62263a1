package dev.roster.client;

/**
 * Keeps a client from acknowledging changes that the application has not applied yet. May be closed by any thread, and
 * more than once.
 */
public interface AcknowledgementHold extends AutoCloseable {

    /** Lets the client acknowledge again, unless another hold prevents it. */
    @Override
    void close();
}
