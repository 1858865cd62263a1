package dev.roster.server.store.raft;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Moves the public-key work of TLS handshakes off the event loops, which also carry Raft's messages. With little CPU time, the
 * handshakes with new members would delay a leader's heartbeats until it is deposed.
 */
final class TlsHandshakes {

    /** One thread bounds what callers can cause. A connection has one task waiting at most. */
    private static final Executor THREAD = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().daemon().name("roster-store-handshake").factory());

    /** Atomix creates the handler, and passes no executor. */
    private static final PrivateField EXECUTOR = new PrivateField(SslHandler.class, "delegatedTaskExecutor");

    private TlsHandshakes() {}

    /** To be called before the handshake begins; does nothing without TLS. */
    static void offload(ChannelPipeline pipeline) {
        SslHandler tls = pipeline.get(SslHandler.class);
        if (tls != null) {
            EXECUTOR.set(tls, THREAD);
        }
    }
}
