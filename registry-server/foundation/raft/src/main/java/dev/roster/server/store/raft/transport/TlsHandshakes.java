package dev.roster.server.store.raft.transport;

import dev.roster.server.store.raft.PrivateField;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Moves the public-key work of TLS handshakes off the event loops, which also carry Raft's messages. With little CPU time, the
 * handshakes with new members would delay a leader's heartbeats until it is deposed.
 */
final class TlsHandshakes {

    /** One thread bounds what callers can cause. An open connection has one task waiting at most. */
    private static final ThreadPoolExecutor THREAD = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new NewestFirst(), Thread.ofPlatform().daemon().name("roster-store-handshake").factory());

    /** Atomix creates the handler, and passes no executor. */
    static final PrivateField EXECUTOR = new PrivateField(SslHandler.class, "delegatedTaskExecutor");

    private TlsHandshakes() {}

    /** To be called before the handshake begins; does nothing without TLS. */
    static void offload(ChannelPipeline pipeline) {
        SslHandler tls = pipeline.get(SslHandler.class);
        if (tls != null) {
            EXECUTOR.set(tls, executorOf(pipeline.channel()));
        }
    }

    /** Returns an executor whose tasks are dropped if the channel closes while they wait. */
    static Executor executorOf(Channel channel) {
        return task -> {
            THREAD.execute(task);
            var _ = channel.closeFuture().addListener(_ -> THREAD.remove(task));
        };
    }

    /**
     * In order of arrival, an overloaded member would reach each handshake only after its caller has timed out. The
     * retries would then keep the queue long, and no connection would ever open.
     */
    @SuppressWarnings("serial")
    private static final class NewestFirst extends LinkedBlockingDeque<Runnable> {
        @Override
        public boolean offer(Runnable task) {
            return offerFirst(task);
        }
    }
}
