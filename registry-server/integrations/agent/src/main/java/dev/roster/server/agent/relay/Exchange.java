package dev.roster.server.agent.relay;

import dev.roster.api.Problem;
import dev.roster.server.agent.Wire;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.HostPort;
import org.jspecify.annotations.Nullable;

/** A request to the agent and its response. Writes block on the client. Not thread-safe. */
final class Exchange {
    /** Hop-by-hop headers (RFC 9110, section 7.6.1), and those that are set again for the next hop. */
    private static final Set<String> OF_THE_HOP = Set.of("connection", "keep-alive", "te", "trailer",
            "transfer-encoding", "upgrade",
            "content-length", "date");

    /**
     * Dropping {@code Accept-Encoding} keeps responses readable. Forwarding headers are dropped because a server may
     * trust the agent.
     */
    private static final Pattern NOT_PASSED = Pattern
            .compile(
                    "host|expect|roster-merged-for|roster-agent-.*|authorization|cookie|via|accept-encoding|http2-settings|forwarded|(x-forwarded|proxy)-.*");

    /** Characters that curl leaves unescaped but a URI cannot contain. */
    private static final Pattern UNESCAPED = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]|%(?!\\p{XDigit}{2})");

    private final Request request;
    private final Response response;
    private volatile boolean failed;

    /** The thread to interrupt if the client disconnects. Guarded by this. */
    private @Nullable Thread waiting;

    Exchange(Request request, Response response) {
        this.request = request;
        this.response = response;
    }

    String method() {
        return request.getMethod();
    }

    /** Returns the path as it was sent, percent-encoded. */
    String path() {
        return escaped(request.getHttpURI().getPath());
    }

    /** Returns path and query. */
    String target() {
        return query().isEmpty() ? path() : path() + "?" + query();
    }

    /** Returns the cache key of the request: path and sorted parameters, without {@code wait} and the named ones. */
    String question(String... ignored) {
        return path() + "?" + parameters().filter(one -> !one.startsWith("wait=") && !one.isEmpty())
                .filter(one -> !List.of(ignored).contains(nameOf(one))).sorted().collect(Collectors.joining("&"));
    }

    boolean hasParameter(String name) {
        return parameters().map(Exchange::nameOf).anyMatch(name::equals);
    }

    private static String nameOf(String parameter) {
        return URLDecoder.decode(parameter.split("=", 2)[0], StandardCharsets.UTF_8);
    }

    Optional<String> parameter(String name) {
        return parameters().map(one -> URLDecoder.decode(one, StandardCharsets.UTF_8))
                .filter(one -> one.startsWith(name + "="))
                .map(one -> one.substring(name.length() + 1)).findFirst();
    }

    /** Returns whether the caller asks for a linearizable read. */
    boolean isLinearizable() {
        return parameter("consistency").filter(value -> !value.equals("local")).isPresent();
    }

    private Stream<String> parameters() {
        return Arrays.stream(query().split("&", -1));
    }

    private String query() {
        return escaped(Objects.requireNonNullElse(request.getHttpURI().getQuery(), ""));
    }

    private static String escaped(String text) {
        return UNESCAPED.matcher(text).replaceAll(
                found -> Matcher.quoteReplacement(URLEncoder.encode(found.group(), StandardCharsets.UTF_8)));
    }

    /** Returns a header, empty if there is none. */
    String header(String name) {
        return Objects.requireNonNullElse(request.getHeaders().get(name), "");
    }

    List<Map.Entry<String, String>> headersToPassOn() {
        return request.getHeaders().stream()
                .filter(field -> !OF_THE_HOP.contains(field.getLowerCaseName())
                        && !NOT_PASSED.matcher(field.getLowerCaseName()).matches())
                .map(field -> Map.entry(field.getName(), field.getValue())).toList();
    }

    InputStream body() {
        return Content.Source.asInputStream(request);
    }

    /** Returns the body for reading without blocking. */
    Content.Source source() {
        return request;
    }

    boolean isHttp2() {
        return request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
    }

    /** Returns the URL by which the client has reached this port. */
    String ownUrl() {
        return "http://" + HostPort.normalizeHost(Request.getServerName(request)) + ":"
                + Request.getServerPort(request);
    }

    /** Runs an action when a client of HTTP/2 cancels or disconnects. */
    void onFailure(Consumer<Throwable> action) {
        request.addFailureListener(failure -> {
            failed = true;
            action.accept(failure);
        });
    }

    /** Returns whether {@link #onFailure} has been called. */
    boolean hasFailed() {
        return failed;
    }

    /** From now on, {@link #checkClient} interrupts this thread. The body must have been read. */
    synchronized void interruptIfAbandoned() {
        waiting = Thread.currentThread();
    }

    /** Ends {@link #interruptIfAbandoned}, before the end of the response allows the client its next request. */
    synchronized void finish() {
        waiting = null;
    }

    /**
     * Ends a long poll whose client has disconnected. With HTTP/1.1 only a read detects that, and Jetty does not read
     * during a request. A pipelined request ends it too.
     */
    synchronized void checkClient() {
        if (waiting != null && discardInput() != 0) {
            request.getConnectionMetaData().getConnection().getEndPoint().close();
            waiting.interrupt();
        }
    }

    /** Returns the number of bytes that were waiting, negative if the connection is closed. */
    private int discardInput() {
        try {
            return request.getConnectionMetaData().getConnection().getEndPoint().fill(BufferUtil.allocate(16));
        } catch (IOException e) {
            return -1;
        }
    }

    boolean isFromThisHost() {
        return request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress from
                && from.getAddress().isLoopbackAddress();
    }

    /** Makes this the last request of its connection, as {@link #isClosedByClient} needs. */
    void closeAfterResponse() {
        setHeader("Connection", "close");
    }

    /**
     * Returns whether the client has closed the connection, which Jetty notices only when it writes. Discards what the
     * client has sent after its request. Any thread may call this while the request is being served.
     */
    boolean isClosedByClient() {
        // An agent that stops closes all connections itself.
        return discardInput() < 0 && request.getConnectionMetaData().getConnector().isRunning();
    }

    /** The agent serves no pages, so any origin is foreign. A host name other than localhost may be DNS rebinding. */
    boolean mayBeFromWebPage() {
        String site = header("Sec-Fetch-Site");
        String host = Request.getServerName(request);
        return !header("Origin").isEmpty() || !(site.isEmpty() || site.equals("none"))
                || !(host.equalsIgnoreCase("localhost") || NetUtil.isValidIpV4Address(host)
                        || NetUtil.isValidIpV6Address(host));
    }

    void setHeader(String name, String value) {
        response.getHeaders().put(name, value);
    }

    /** Marks the response as served from the cache. */
    void markStale(Duration age) {
        setHeader("Roster-Stale", "true");
        setHeader("Age", Long.toString(age.toSeconds()));
        setHeader("Cache-Control", "no-store");
    }

    /** Copies the status and headers of a server's response. */
    void begin(UpstreamResponse reply) {
        response.setStatus(reply.status());
        reply.headers().map().forEach((name, values) -> {
            if (!OF_THE_HOP.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> response.getHeaders().add(name, value));
            }
        });
    }

    /** Copies the status and headers of a server's response by HTTP/2. */
    void begin(int status, HttpFields headers) {
        response.setStatus(status);
        headers.stream().filter(field -> !OF_THE_HOP.contains(field.getLowerCaseName()))
                .forEach(response.getHeaders()::add);
    }

    /** Announces trailers, and returns those that {@link #end} will send. */
    HttpFields.Mutable trailers() {
        HttpFields.Mutable trailers = HttpFields.build();
        response.setTrailersSupplier(() -> trailers);
        return trailers;
    }

    /** Sends a piece of the body at once. */
    void write(ByteBuffer piece) throws IOException {
        Content.Sink.write(response, false, piece);
    }

    /** Sends bytes in pieces, because the JDK copies all that it is given for each attempt. */
    void write(byte[] bytes) throws IOException {
        for (int from = 0; from < bytes.length; from += Buffer.PIECE_BYTES) {
            write(ByteBuffer.wrap(bytes, from, Math.min(Buffer.PIECE_BYTES, bytes.length - from)));
        }
    }

    /** Sends the last piece of the body, or all of it. */
    void end(ByteBuffer piece) throws IOException {
        finish();
        Content.Sink.write(response, true, piece);
    }

    /** Sends the rest of a body as it comes. */
    void copy(InputStream body) throws IOException {
        byte[] piece = new byte[Buffer.PIECE_BYTES];
        for (int count = body.read(piece); count >= 0; count = body.read(piece)) {
            write(ByteBuffer.wrap(piece, 0, count));
        }
    }

    void pass(UpstreamResponse reply) throws IOException {
        begin(reply);
        copy(reply.body());
    }

    void respond(int status, String type, ByteBuffer body) throws IOException {
        response.setStatus(status);
        setHeader("Content-Type", type);
        setHeader("X-Content-Type-Options", "nosniff");
        end(body);
    }

    void refuse(RelayError refusal) throws IOException {
        Problem problem = refusal.problem(path());
        if (problem.status() == 503) {
            setHeader("Retry-After", "1");
        } else if (problem.status() == 401) {
            setHeader("WWW-Authenticate", "Bearer");
        }
        respond(problem.status(), "application/problem+json", ByteBuffer.wrap(Wire.JSON.writeValueAsBytes(problem)));
    }
}
