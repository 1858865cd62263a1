package dev.roster.server.protocol;

import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;

/** The other end of a call, as its transport knows it. May be used by any thread. */
public interface Peer {

    /** Returns its IP address. */
    String address();

    /** Returns the certificate that it has shown by TLS, if any. */
    Optional<X509Certificate> certificate();

    /** Tells whether a web page may have made the call, in the browser of somebody who knows nothing of it. */
    boolean mayBeWebPage();

    /** Returns the one thread that serves its connection, and others. Nothing may block it. */
    ScheduledExecutorService executor();

    /** Returns the size of the request that was read last. */
    long requestBytes();

    /** Counts memory that is kept for it. When the member has no more, the connection that holds most is closed. */
    void hold(long bytes);

    /** Gives back what was {@linkplain #hold held}. A connection that closes gives back everything by itself. */
    void release(long bytes);
}
