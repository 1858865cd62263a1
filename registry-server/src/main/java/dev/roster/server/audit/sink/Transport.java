package dev.roster.server.audit.sink;

import java.io.IOException;

/** How lines get to where they are kept. Lines are sent by one thread. */
interface Transport extends AutoCloseable {

    /**
     * Sends a line. What it needs for that is opened when it is missing, and given up when it fails.
     *
     * @throws IOException if the line did not get there; it may be sent again
     */
    void send(AuditLine line) throws IOException;

    /** Ends what is open, by whichever thread; a line that is being sent fails then. */
    @Override
    void close();

    /** Returns where the lines go, for people. */
    @Override
    String toString();
}
