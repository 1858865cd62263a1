package dev.roster.server.protocol.port;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalWriteBufferingAndExceptionHandlerUtils;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up each new connection: counts it, adds TLS, and routes it to gRPC or to HTTP/1.1 by its first bytes (RFC 9113,
 * section 3.4).
 *
 * <p>gRPC has no public way to share a port. This class alone uses its internal API for that.
 */
final class Negotiator implements InternalProtocolNegotiator.ProtocolNegotiator {

    /** Maximum time for a client's first bytes. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(Negotiator.class);

    private final Connections connections;
    private final @Nullable Supplier<SSLEngine> tls;
    private final HttpHandler handler;
    private final Ports.Address address;

    Negotiator(Connections connections, @Nullable Supplier<SSLEngine> tls, HttpHandler handler, Ports.Address address) {
        this.connections = connections;
        this.tls = tls;
        this.handler = handler;
        this.address = address;
    }

    /** Returns about how many bytes the headers of a call take. */
    static int sizeOf(Metadata headers) {
        int bytes = 0;
        for (byte[] nameOrValue : InternalMetadata.serialize(headers)) {
            bytes += nameOrValue.length;
        }
        return bytes;
    }

    ServerCredentials asCredentials() {
        return InternalNettyServerCredentials.create(this);
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls == null ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                accept(channel, grpc);
            }
        };
    }

    @Override
    public void close() {
        // It holds nothing.
    }

    private void accept(Channel channel, GrpcHttp2ConnectionHandler grpc) {
        String from = ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
        Connection connection = new Connection(channel, from, connections);
        if (!connection.register()) {
            connection.cut();
            return;
        }
        channel.pipeline().addFirst(new FirstBytes(connection, grpc));
        if (tls != null) {
            channel.pipeline().addFirst(new SslHandler(forServer(tls.get())));
        }
    }

    /** gRPC clients offer only h2. Those that offer both, such as curl and browsers, want the HTTP/1.1 endpoints. */
    private static SSLEngine forServer(SSLEngine engine) {
        engine.setUseClientMode(false);
        engine.setHandshakeApplicationProtocolSelector(
                (_, offered) -> Stream.of("http/1.1", "h2").filter(offered::contains).findFirst().orElse(""));
        return engine;
    }

    private final class FirstBytes extends ByteToMessageDecoder {

        private final Connection connection;
        private final GrpcHttp2ConnectionHandler grpc;
        private final ScheduledFuture<?> timeout;

        FirstBytes(Connection connection, GrpcHttp2ConnectionHandler grpc) {
            this.connection = connection;
            this.grpc = grpc;
            this.timeout = connection.executor().schedule(connection::cut, PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
            int length = Math.min(in.readableBytes(), preface.readableBytes());
            boolean isHttp2 = ByteBufUtil.equals(in, in.readerIndex(), preface, 0, length);

            if (isHttp2 && length < preface.readableBytes()) {
                return;
            }
            if (isHttp2 && !connection.mayStayOpen()) {
                // Before the handshake, so that the client tries its next address.
                connection.cut();
                return;
            }
            ChannelPipeline pipeline = context.pipeline();
            SslHandler secure = pipeline.get(SslHandler.class);
            if (secure != null) {
                connection.secured(secure.engine());
            }
            if (isHttp2) {
                speakGrpc(context);
            } else {
                InternalWriteBufferingAndExceptionHandlerUtils.writeBufferingAndRemove(context.channel());
                HttpConnection.addTo(pipeline, connection, handler, address);
            }
            pipeline.remove(this);
        }

        private void speakGrpc(ChannelHandlerContext context) {
            context.pipeline().addAfter(context.name(), null, grpc).addLast(new GrpcMemory.Frames(connection, grpc));
            connection.speaksGrpc(context.pipeline().context(grpc));
            grpc.handleProtocolNegotiationCompleted(Attributes.newBuilder().set(Connection.KEY, connection)
                    .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, context.channel().remoteAddress()).build(), null);
        }

        @Override
        protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            // The client disconnected before its protocol was detected.
        }

        @Override
        protected void handlerRemoved0(ChannelHandlerContext context) {
            timeout.cancel(false);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.debug("A connection from {} has failed before its first request", connection.address(), cause);
            connection.cut();
        }
    }
}
