package dev.roster.server.store.raft.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Handler of the listening socket. It closes accepted connections on which nothing arrives any more, as those of a
 * vanished node; TCP's keep-alive would take two hours.
 */
final class AcceptedConnections extends ChannelInboundHandlerAdapter {

    /** Longer than a member waits for any response. Members reconnect on demand. */
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private final Duration idleTimeout;

    AcceptedConnections(Duration idleTimeout) {
        this.idleTimeout = idleTimeout;
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object accepted) {
        ((Channel) accepted).pipeline()
                .addFirst(new IdleStateHandler(idleTimeout.toMillis(), 0, 0, TimeUnit.MILLISECONDS) {
                    @Override
                    public void channelRegistered(ChannelHandlerContext context) throws Exception {
                        // Atomix has added its handlers by now.
                        context.pipeline().addLast(new SenderHeader());
                        TlsHandshakes.offload(context.pipeline());
                        super.channelRegistered(context);
                    }

                    @Override
                    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
                        var _ = context.close();
                    }
                });
        listener.fireChannelRead(accepted);
    }
}
