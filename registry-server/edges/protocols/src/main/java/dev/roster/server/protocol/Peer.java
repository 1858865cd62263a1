package dev.roster.server.protocol;

import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;

/** The client of a call, as the transport sees it. Thread-safe. */
public interface Peer {

    /** Returns its IP address. */
    String address();

    /** Returns its TLS client certificate, if any. */
    Optional<X509Certificate> certificate();

    /** Returns whether a web page may have sent the call without the user's knowledge (cross-site request). */
    boolean mayBeWebPage();

    /** Returns the event loop of its connection, which must never block. */
    ScheduledExecutorService executor();

    /** Returns the size of the request that was read last. */
    long requestBytes();

    /** Counts memory that is kept for it. When the member has no more, the connection that holds most is closed. */
    void hold(long bytes);

    /** Releases {@linkplain #hold held} memory. Closing the connection releases all of it. */
    void release(long bytes);

    /**
     * Logs and counts that a limit has rejected a call of this client.
     *
     * @param detail for the log, so without data that the client has sent
     */
    void noteRejection(Limit limit, String detail);
}
