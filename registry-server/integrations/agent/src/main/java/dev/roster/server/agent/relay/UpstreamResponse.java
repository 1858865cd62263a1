package dev.roster.server.agent.relay;

import dev.roster.server.agent.Wire;
import dev.roster.server.registry.instance.AgentChecks;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.JacksonException;

/**
 * A server's response, which the caller must close.
 *
 * @param code the problem code if the server is {@linkplain #isUnavailable unavailable}; else empty
 * @param notDone whether that problem says that nothing was changed
 */
record UpstreamResponse(int status, HttpHeaders headers, InputStream body, String code,
        boolean notDone) implements Closeable {
    private static final int MAX_PROBLEM_BYTES = 64 * 1024;
    private static final String NO_LEADER = "no-leader";
    private static final byte[] CONSUL_NO_LEADER = "No cluster leader".getBytes(StandardCharsets.UTF_8);

    /** Wraps a response. An unavailable one is read at once, so that it holds no connection. */
    static UpstreamResponse of(int status, HttpHeaders headers, InputStream body) throws IOException {
        UpstreamResponse reply = new UpstreamResponse(status, headers, body, "", false);
        if (status == 500 && reply.isText()) {
            PushbackInputStream rest = new PushbackInputStream(body, CONSUL_NO_LEADER.length + 1);
            byte[] start = rest.readNBytes(CONSUL_NO_LEADER.length + 1);
            rest.unread(start);
            if (!Arrays.equals(start, CONSUL_NO_LEADER)) {
                return reply.withBody(rest);
            }
            body.close();
            return new UpstreamResponse(status, headers, new ByteArrayInputStream(start), NO_LEADER, true);
        }
        if (!reply.isUnavailable()) {
            return reply;
        }
        try (body) {
            byte[] bytes = body.readNBytes(MAX_PROBLEM_BYTES);
            return new UpstreamResponse(status, headers, new ByteArrayInputStream(bytes), field(bytes, "code"),
                    field(bytes, "outcome").equals("not-done") || reply.isConsulRetry());
        }
    }

    private boolean isText() {
        return header("Content-Type").startsWith("text/plain") && !header("X-Content-Type-Options").isEmpty();
    }

    /** The servers' Consul port sends this only if nothing was changed. */
    private boolean isConsulRetry() {
        return status == 503 && isText() && !header("Retry-After").isEmpty();
    }

    /** Returns whether a Consul call has failed for lack of a working cluster, and not because that is busy or full. */
    boolean isConsulOutage() {
        return code.equals(NO_LEADER) || !header(AgentChecks.UNKNOWN_OUTCOME_HEADER).isEmpty()
                || (isUnavailable() && !isText());
    }

    private static String field(byte[] problem, String name) {
        try {
            return Wire.JSON.readTree(problem).path(name).stringValue("");
        } catch (JacksonException e) {
            // A proxy in front of the servers has its own error format.
            return "";
        }
    }

    /** Returns whether the server or its proxy reports that it is unavailable. */
    boolean isUnavailable() {
        // With an index, 503 is Consul's verdict on a service's health.
        return (status >= 502 && header(ConsulLookups.INDEX).isEmpty()) || code.equals(NO_LEADER);
    }

    /**
     * Returns whether the cache may respond instead. A caller that is ahead of the servers, as after a restore, must
     * see that error.
     */
    boolean leavesItToTheCache() {
        return isUnavailable() && !code.equals("revision-ahead");
    }

    UpstreamResponse withBody(InputStream other) {
        return new UpstreamResponse(status, headers, other, code, notDone);
    }

    String header(String name) {
        return headers.firstValue(name).orElse("");
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
