package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Limit;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * HTTP/1.1 on one connection: reads complete requests and serves them in order, each after the previous response has
 * been written. It keeps reading meanwhile, since only that detects a disconnect. Runs on the connection's thread.
 */
final class HttpConnection extends ChannelDuplexHandler {

    /**
     * Limit (Protocols): Size of an HTTP request body.
     *
     * <p>A value of 1.5 MiB, percent-encoded.
     */
    static final int MAX_BODY_BYTES = 5 * 1024 * 1024;

    /** Maximum time from one response until the next request is complete. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Maximum pipelined requests. */
    static final int MAX_AHEAD = 128;

    /** How long a client may keep sending after the last response: closing with unread bytes could destroy it. */
    private static final Duration LINGER = Duration.ofSeconds(2);

    /** About what the objects of a request take, and those of one header, without their texts. */
    private static final int REQUEST_BYTES = 1024;
    private static final int HEADER_BYTES = 128;

    private static final Logger log = LoggerFactory.getLogger(HttpConnection.class);

    private final Connection connection;
    private final HttpHandler handler;
    private final Ports.Address address;

    /** The first one is being served. */
    private final Deque<Turn> turns = new ArrayDeque<>();
    private @Nullable Reading reading;
    private @Nullable ScheduledFuture<?> timeout;
    private boolean refused;
    private boolean stopping;

    private record Reading(HttpRequest head, long headBytes, ByteArrayOutputStream body) {}

    private record Turn(HttpExchange exchange, HttpHandler handler, long bytes) {}

    private HttpConnection(Connection connection, HttpHandler handler, Ports.Address address) {
        this.connection = connection;
        this.handler = handler;
        this.address = address;
    }

    static void addTo(ChannelPipeline pipeline, Connection connection, HttpHandler handler, Ports.Address address) {
        HttpDecoderConfig limits = new HttpDecoderConfig().setMaxInitialLineLength(Ports.MAX_HEADER_BYTES)
                .setMaxHeaderSize(Ports.MAX_HEADER_BYTES);
        pipeline.addLast(new HttpRequestDecoder(limits), new HttpResponseEncoder(),
                new HttpConnection(connection, handler, address));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        cutAfter(PATIENCE);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (!refused && connection.isOpen()) {
                read(context, (HttpObject) message);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void read(ChannelHandlerContext context, HttpObject part) {
        switch (part.decoderResult().cause()) {
            case null -> {
                if (part instanceof HttpRequest head) {
                    readHead(context, head);
                }
                if (part instanceof HttpContent content && reading != null) {
                    readBody(context, reading, content);
                }
            }
            case TooLongHttpLineException _ ->
                refuse(context, 414, "The URI may have " + Ports.MAX_HEADER_BYTES + " bytes");
            case TooLongHttpHeaderException _ ->
                refuse(context, 431, "Headers may have " + Ports.MAX_HEADER_BYTES + " bytes");
            default -> refuse(context, 400, "The request is not valid HTTP/1.1");
        }
    }

    private void readHead(ChannelHandlerContext context, HttpRequest head) {
        if (HttpUtil.getContentLength(head, 0L) > MAX_BODY_BYTES) {
            refuseBody(context);
        } else if (turns.size() >= MAX_AHEAD || !connection.hasRoom()) {
            refuse(context, 503, Connections.BUSY);
        } else {
            long bytes = (long) REQUEST_BYTES + head.uri().length();
            for (Map.Entry<String, String> header : head.headers()) {
                bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
            }
            connection.hold(bytes);
            reading = new Reading(head, bytes, new ByteArrayOutputStream());
            if (HttpUtil.is100ContinueExpected(head) && turns.isEmpty()) {
                var _ = context
                        .writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
        }
    }

    private void readBody(ChannelHandlerContext context, Reading request, HttpContent content) {
        int bytes = content.content().readableBytes();
        if (request.body.size() + bytes > MAX_BODY_BYTES) {
            refuseBody(context);
            return;
        }
        connection.hold(bytes);
        request.body.writeBytes(ByteBufUtil.getBytes(content.content()));
        if (content instanceof LastHttpContent) {
            reading = null;
            HttpExchange exchange;
            try {
                exchange = exchange(context, request.head, request.body.toByteArray());
            } catch (IllegalArgumentException e) {
                refuse(context, 400, "The path has a % without two hexadecimal digits after it");
                return;
            }
            add(new Turn(exchange, handler, request.headBytes + request.body.size()));
        }
    }

    private void refuseBody(ChannelHandlerContext context) {
        refuse(context, 413, "A body may have " + MAX_BODY_BYTES + " bytes");
    }

    /** Queues an error response, and reads no further request. */
    private void refuse(ChannelHandlerContext context, int status, String why) {
        if (status != 400) {
            connection.noteRejection(status == 503 ? Limit.MEMORY : Limit.REQUEST_SIZE, why);
        }
        refused = true;
        reading = null;
        HttpRequest last = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
        HttpUtil.setKeepAlive(last, false);
        add(new Turn(exchange(context, last, new byte[0]), exchange -> exchange.respondText(status, why + "\n"), 0));
    }

    private HttpExchange exchange(ChannelHandlerContext context, HttpRequest head, byte[] body) {
        return new HttpExchange(context, connection, address, head, body, keepAlive -> answered(context, keepAlive));
    }

    private void add(Turn turn) {
        turns.add(turn);
        if (turns.size() == 1) {
            cancelTimeout();
            serve(turn);
        }
    }

    private static void serve(Turn turn) {
        try {
            turn.handler.handle(turn.exchange);
        } catch (RuntimeException e) {
            // Respond on any failure, so that the client does not hang.
            log.error("A request has failed", e);
            turn.exchange.respondText(500, "The server has failed\n");
        }
    }

    private void answered(ChannelHandlerContext context, boolean keepAlive) {
        Turn done = turns.poll();
        if (done == null) {
            return;
        }
        connection.release(done.bytes);
        done.exchange.closed();
        if (refused && turns.isEmpty()) {
            cutAfter(LINGER);
        } else if (!keepAlive || stopping) {
            refused = true;
            var _ = context.close();
        } else if (turns.isEmpty()) {
            cutAfter(PATIENCE);
        } else {
            serve(turns.element());
        }
    }

    /** Graceful shutdown: requests in progress get their responses first. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        stopping = true;
        if (turns.isEmpty() && reading == null) {
            var _ = context.close(promise);
        } else {
            context.channel().closeFuture().addListener(_ -> promise.trySuccess());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelTimeout();
        turns.forEach(turn -> turn.exchange.closed());
        turns.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("A connection from {} has failed", connection.address(), cause);
        connection.cut();
    }

    private void cutAfter(Duration time) {
        timeout = connection.executor().schedule(connection::cut, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }
}
