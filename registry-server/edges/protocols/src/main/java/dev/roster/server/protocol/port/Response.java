package dev.roster.server.protocol.port;

import dev.roster.server.problem.ProblemReport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A complete HTTP response. Immutable, as long as its body array is not modified. */
public final class Response {

    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    private Response(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    public static Response empty(int status) {
        return new Response(status, Map.of(), new byte[0]);
    }

    public static Response of(int status, String type, byte[] body) {
        return new Response(status, Map.of("Content-Type", type), body);
    }

    public static Response of(int status, String type, String body) {
        return of(status, type, body.getBytes(StandardCharsets.UTF_8));
    }

    public int status() {
        return status;
    }

    public @Nullable String type() {
        return headers.get("Content-Type");
    }

    public byte[] body() {
        return body;
    }

    public Response withStatus(int other) {
        return new Response(other, headers, body);
    }

    public Response withBody(byte[] other) {
        return new Response(status, headers, other);
    }

    public Response withHeader(String name, String value) {
        return withHeaders(Map.of(name, value));
    }

    /** Adds or replaces headers. */
    public Response withHeaders(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(headers);
        all.putAll(more);
        return new Response(status, all, body);
    }

    /** Forbids browsers to guess another type, such as a page. */
    public Response noSniff() {
        return withHeader("X-Content-Type-Options", "nosniff");
    }

    /** Adds the problem's delay, of at least a second, if this response has the status 429 or 503. */
    public Response withRetryAfter(ProblemReport problem) {
        Duration after = Objects.requireNonNullElse(problem.retryAfter(), Duration.ZERO);
        return status == 429 || status == 503
                ? withHeader("Retry-After", Long.toString(Math.max(1, after.toSeconds())))
                : this;
    }

    public void send(HttpExchange exchange) {
        exchange.respond(status, headers, body);
    }
}
