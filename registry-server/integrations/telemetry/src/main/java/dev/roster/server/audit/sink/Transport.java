package dev.roster.server.audit.sink;

import java.io.IOException;

/** Delivers lines to their destination. Only one thread sends. */
interface Transport extends AutoCloseable {

    /**
     * Sends a line. Opens the connection or file if needed, and closes it on failure.
     *
     * @throws IOException if the line did not get there; it may be sent again
     */
    void send(AuditLine line) throws IOException;

    /** Closes the connection or file, from any thread; a send in progress then fails. */
    @Override
    void close();

    /** Describes the destination for log messages. */
    @Override
    String toString();
}
