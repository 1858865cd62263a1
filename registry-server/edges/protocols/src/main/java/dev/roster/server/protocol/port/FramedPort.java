package dev.roster.server.protocol.port;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for {@link Frames} by TCP and, at the same port, by UDP. Thread-safe. */
final class FramedPort implements Listening {

    /** For port 0: the port assigned for TCP may be in use for UDP. */
    private static final int ATTEMPTS = 10;

    /** Datagrams are dropped from 1 MiB of unsent responses on, until half of that is sent. */
    private static final WriteBufferWaterMark UNSENT_BYTES = new WriteBufferWaterMark(512 * 1024, 1024 * 1024);

    private static final Logger log = LoggerFactory.getLogger(FramedPort.class);

    private final Frames frames;
    private final Connections connections;
    private final @Nullable Supplier<SSLEngine> tls;
    private final EventLoopGroup loops;
    private final ChannelGroup listeners;
    private final ChannelGroup channels;
    private final Set<FramedConnection> clients = ConcurrentHashMap.newKeySet();

    FramedPort(Frames frames, Connections connections, @Nullable Supplier<SSLEngine> tls, EventLoopGroup loops) {
        this.frames = frames;
        this.connections = connections;
        this.tls = tls;
        this.loops = loops;
        this.listeners = new DefaultChannelGroup(loops.next());
        this.channels = new DefaultChannelGroup(loops.next());
    }

    /** Listens; returns the port. */
    int open(InetSocketAddress address) throws IOException {
        for (int attempt = 1;; attempt++) {
            int port = listenByTcp(address);
            try {
                listenByUdp(new InetSocketAddress(address.getAddress(), port));
                return port;
            } catch (IOException e) {
                listeners.close().awaitUninterruptibly();
                if (address.getPort() != 0 || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void stop() {
        var _ = listeners.close();
        clients.forEach(FramedConnection::close);
    }

    @Override
    public void awaitStop(Duration patience) throws InterruptedException {
        channels.newCloseFuture().await(patience.toMillis());
    }

    private int listenByTcp(InetSocketAddress address) throws IOException {
        return bound(new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true).childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                }).bind(address));
    }

    private void listenByUdp(InetSocketAddress address) throws IOException {
        Frames.DatagramHandler handler = frames.datagrams();
        if (handler != null) {
            bound(new Bootstrap().group(loops).channel(NioDatagramChannel.class)
                    .option(ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT_BYTES).handler(new Datagrams(handler))
                    .bind(address));
        }
    }

    private int bound(ChannelFuture binding) throws IOException {
        if (!binding.awaitUninterruptibly().isSuccess()) {
            throw new IOException(binding.cause());
        }
        listeners.add(binding.channel());
        channels.add(binding.channel());
        return ((InetSocketAddress) binding.channel().localAddress()).getPort();
    }

    private void accept(Channel channel) {
        String from = ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
        Connection connection = new Connection(channel, from, connections);
        if (!connection.register()) {
            connection.cut();
            return;
        }
        if (tls != null && frames.secure()) {
            SSLEngine engine = tls.get();
            engine.setUseClientMode(false);
            channel.pipeline().addLast(new SslHandler(engine));
        }
        FramedConnection client = new FramedConnection(channel, connection, frames);
        channels.add(channel);
        clients.add(client);
        client.onClose(() -> clients.remove(client));
        client.begin();
    }

    private static final class Datagrams extends SimpleChannelInboundHandler<DatagramPacket> {

        private final Frames.DatagramHandler handler;

        Datagrams(Frames.DatagramHandler handler) {
            this.handler = handler;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            InetSocketAddress sender = packet.sender();
            handler.handle(sender.getAddress(), ByteBufUtil.getBytes(packet.content()), answer -> {
                if (context.channel().isWritable()) {
                    var _ = context.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(answer), sender));
                }
            });
        }

        /** All clients share this channel, so it stays open. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.debug("A datagram has failed", cause);
        }
    }
}
