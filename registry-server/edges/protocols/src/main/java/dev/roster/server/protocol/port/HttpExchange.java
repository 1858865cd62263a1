package dev.roster.server.protocol.port;

import dev.roster.server.admission.AuthorizationHeader;
import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.Peer;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Credentials;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.AsciiString;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/1.1 request and its response, which is sent complete ({@link #respond}) or streamed ({@link #begin},
 * {@link #write}, {@link #end}). The response to {@code HEAD} ends with its headers; output after the end is dropped.
 *
 * <p>Thread-safe and non-blocking: output is passed to the connection's thread in call order. Arrays are not copied,
 * and must not be modified.
 */
public final class HttpExchange implements Peer {

    /** With this much unsent, the exchange is not writable. */
    private static final int WRITABLE_BELOW_BYTES = 64 * 1024;

    /** Approximate memory overhead of a response chunk. */
    private static final int PIECE_BYTES = 256;

    /** Maximum parameters read from a query or form. */
    private static final int MAX_PARAMETERS = 1024;

    private static final Logger log = LoggerFactory.getLogger(HttpExchange.class);

    private final ChannelHandlerContext context;
    private final Connection connection;
    private final Ports.Address port;
    private final HttpRequest request;
    private final QueryStringDecoder uri;
    private final String path;
    private final byte[] body;
    private final Ending ending;
    private final AtomicLong unsent = new AtomicLong();
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile Runnable onWritable = () -> {};
    private volatile boolean urgent;

    // Confined to the connection's thread.
    private State state = State.UNANSWERED;
    private boolean keepAlive;

    private enum State {
        UNANSWERED, STREAMING, ENDED
    }

    /** Notified when the entire response has been written. */
    interface Ending {
        void answered(boolean keepAlive);
    }

    HttpExchange(ChannelHandlerContext context, Connection connection, Ports.Address port, HttpRequest request,
            byte[] body, Ending ending) {
        this.context = context;
        this.connection = connection;
        this.port = port;
        this.request = request;
        // Clients such as curl do not percent-encode non-ASCII characters.
        this.uri = new QueryStringDecoder(
                new String(request.uri().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
        this.path = uri.path();
        this.body = body;
        this.ending = ending;
        this.keepAlive = HttpUtil.isKeepAlive(request);
    }

    /** Returns the method, such as {@code GET}. */
    public String method() {
        return request.method().name();
    }

    /** Returns the path, decoded as UTF-8. */
    public String path() {
        return path;
    }

    /** Returns the path, still percent-encoded. */
    public String rawPath() {
        return uri.rawPath();
    }

    /** Returns what is behind the question mark, still percent-encoded; empty if there is none. */
    public String rawQuery() {
        return uri.rawQuery();
    }

    /** Returns the parameters of the query; throws {@link IllegalArgumentException} if it is malformed. */
    public Map<String, List<String>> query() {
        return parameters(rawQuery(), StandardCharsets.UTF_8);
    }

    /** Returns the parameters of the body, none if it is no form; throws {@link IllegalArgumentException} if it is malformed. */
    public Map<String, List<String>> form() {
        return form(StandardCharsets.UTF_8);
    }

    /** Like {@link #form()}, in another charset. */
    public Map<String, List<String>> form(Charset charset) {
        return AsciiString.contentEqualsIgnoreCase(HttpUtil.getMimeType(request), "application/x-www-form-urlencoded")
                ? decodeForm(charset)
                : Map.of();
    }

    /** Unescapes to bytes first, since only some bytes of a character may be escaped, as in GBK. */
    private Map<String, List<String>> decodeForm(Charset charset) {
        UnaryOperator<String> decode = bytes -> new String(bytes.getBytes(StandardCharsets.ISO_8859_1), charset);
        Map<String, List<String>> form = new LinkedHashMap<>();
        parameters(new String(body, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1)
                .forEach((name, values) -> form.put(decode.apply(name), values.stream().map(decode).toList()));
        return form;
    }

    /** Returns the name of the charset in {@code Content-Type}, UTF-8 if it has none. */
    public String declaredCharset() {
        CharSequence declared = HttpUtil.getCharsetAsSequence(request);
        return declared == null ? "UTF-8" : declared.toString().replace("\"", "").strip();
    }

    /** Escapes '#', which the decoder would treat as the end. */
    private static Map<String, List<String>> parameters(String text, Charset charset) {
        return new QueryStringDecoder(text.replace("#", "%23"), charset, false, MAX_PARAMETERS, true)
                .parameters();
    }

    /** Returns the first header of a name, null if there is none. */
    public @Nullable String header(String name) {
        return request.headers().get(name);
    }

    /** Returns the body, empty if there is none. */
    public byte[] body() {
        return body;
    }

    /** Returns what is in the header {@code Authorization}, null if nothing is. What is neither Basic nor Bearer is taken for a token. */
    public @Nullable Credentials credentials() {
        String header = header("Authorization");
        if (header == null || header.isEmpty()) {
            return null;
        }
        try {
            return header.indexOf(' ') < 0 ? new Credentials.Bearer(header) : AuthorizationHeader.parse(header);
        } catch (UnauthenticatedException e) {
            return new Credentials.Bearer(header);
        }
    }

    /** Sends a complete response. If another has begun, closes the connection, so the client sees truncation. */
    public void respond(int status, Map<String, String> headers, byte[] content) {
        send(content.length, () -> {
            HttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                    HttpResponseStatus.valueOf(status),
                    isHead() ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(content));
            HttpUtil.setContentLength(response, content.length);
            return with(headers, response);
        });
    }

    /** Sends a complete response as plain text. */
    public void respondText(int status, String text) {
        respond(status, Map.of("Content-Type", "text/plain; charset=utf-8", "X-Content-Type-Options", "nosniff"),
                text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends the headers of a streamed response. */
    public void begin(int status, Map<String, String> headers) {
        if (isHead()) {
            respond(status, headers, new byte[0]);
            return;
        }
        send(0, () -> {
            HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
            // HTTP/1.0, which proxies still speak, has no chunks: the body ends with the connection.
            boolean chunked = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
            keepAlive = keepAlive && chunked;
            HttpUtil.setTransferEncodingChunked(response, chunked);
            return with(headers, response);
        });
    }

    /** Sends a chunk of a streamed response. */
    public void write(byte[] piece) {
        send(piece.length, () -> new DefaultHttpContent(Unpooled.wrappedBuffer(piece)));
    }

    /** Ends a streamed response. */
    public void end() {
        send(0, () -> LastHttpContent.EMPTY_LAST_CONTENT);
    }

    /** Tells whether the client keeps up with what is written, and the member has memory for more. */
    public boolean isWritable() {
        if (unsent.get() >= WRITABLE_BELOW_BYTES || closed.isDone()) {
            return false;
        }
        boolean may = urgent ? connection.isOpen() : connection.mayPush();
        if (!may && !waiting.getAndSet(true)) {
            connection.pushLater(() -> {
                waiting.set(false);
                wake();
            });
        }
        return may;
    }

    /** Keeps the response writable while memory is short, as {@link Connection#markUrgent} does for gRPC. */
    public void markUrgent() {
        urgent = true;
    }

    /** Sets the task that runs on the connection's thread whenever it becomes {@linkplain #isWritable writable}. */
    public void onWritable(Runnable task) {
        onWritable = task;
    }

    /** Runs a task once when the response is written or the client disconnects; immediately if that has happened. */
    public void onClose(Runnable task) {
        var _ = closed.thenRun(task);
    }

    @Override
    public String address() {
        return connection.address();
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return connection.certificate();
    }

    /**
     * No page is served here, so every origin is foreign. Browsers that send none (reads without TLS) are recognized by
     * Accept-Language; Node.js sends that too, but with a header that no page can set.
     */
    @Override
    public boolean mayBeWebPage() {
        String site = header("Sec-Fetch-Site");
        String host = header("Host");
        if (header("Origin") != null || (host != null && !port.isMeantBy(host))) {
            return true;
        }
        return site == null
                ? header("Accept-Language") != null && header("Sec-Fetch-Mode") == null
                : !site.equals("none");
    }

    @Override
    public ScheduledExecutorService executor() {
        return connection.executor();
    }

    @Override
    public long requestBytes() {
        return body.length;
    }

    @Override
    public void hold(long bytes) {
        connection.hold(bytes);
    }

    @Override
    public void noteRejection(Limit limit, String detail) {
        connection.noteRejection(limit, detail);
    }

    @Override
    public void release(long bytes) {
        connection.release(bytes);
    }

    void closed() {
        state = State.ENDED;
        closed.complete(true);
    }

    private boolean isHead() {
        return method().equals("HEAD");
    }

    private HttpResponse with(Map<String, String> headers, HttpResponse response) {
        headers.forEach(response.headers()::set);
        keepAlive = keepAlive && connection.mayStayOpen();
        HttpUtil.setKeepAlive(response.headers(), request.protocolVersion(), keepAlive);
        return response;
    }

    private void send(int length, Supplier<HttpObject> piece) {
        long bytes = (long) PIECE_BYTES + length;
        connection.hold(bytes);
        if (!connection.isOpen()) {
            return;
        }
        unsent.addAndGet(bytes);
        context.executor().execute(() -> {
            try {
                transmit(piece, bytes);
            } catch (RuntimeException e) {
                // Close on any failure, so that the client does not wait for a response that cannot be built.
                log.error("A response could not be sent", e);
                connection.cut();
            }
        });
    }

    private void transmit(Supplier<HttpObject> next, long bytes) {
        if (state == State.ENDED) {
            sent(bytes);
            return;
        }
        HttpObject piece = next.get();
        if (state != (piece instanceof HttpResponse ? State.UNANSWERED : State.STREAMING)) {
            state = State.ENDED;
            connection.cut();
            return;
        }
        boolean last = piece instanceof LastHttpContent;
        state = last ? State.ENDED : State.STREAMING;
        context.writeAndFlush(piece).addListener(written -> {
            if (!written.isSuccess()) {
                connection.cut();
                return;
            }
            sent(bytes);
            if (last) {
                ending.answered(keepAlive);
            }
        });
    }

    private void sent(long bytes) {
        connection.release(bytes);
        long before = unsent.getAndAdd(-bytes);
        if (before >= WRITABLE_BELOW_BYTES && before - bytes < WRITABLE_BELOW_BYTES) {
            wake();
        }
    }

    private void wake() {
        if (state != State.ENDED && isWritable()) {
            onWritable.run();
        }
    }
}
