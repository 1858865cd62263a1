package dev.roster.client;

/** Keeps a client from acknowledging changes that its program does not act by yet. May be closed by any thread, and more than once. */
public interface AcknowledgementHold extends AutoCloseable {

    /** Lets the client acknowledge, as far as no other hold is in the way. */
    @Override
    void close();
}
