package dev.roster.server.protocol.apollo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.port.HttpExchange;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;

/** A complete response. */
record Reply(int status, Map<String, String> headers, String body) {

    static final Reply NOT_MODIFIED = new Reply(304, Map.of(), "");

    static Reply text(String text) {
        return new Reply(200, Map.of("Content-Type", "text/plain;charset=UTF-8"), text);
    }

    static Reply json(Object value) {
        return new Reply(200, Map.of(), JsonMapper.shared().writeValueAsString(value));
    }

    static Reply of(ProblemReport problem) {
        int status = problem.kind().status();
        Map<String, String> headers = new HashMap<>(problem.headers());
        if (status == 429 || status == 503) {
            Duration after = Objects.requireNonNullElse(problem.retryAfter(), Duration.ZERO);
            headers.put("Retry-After", Long.toString(Math.max(1, after.toSeconds())));
        }
        return new Reply(status, headers,
                json(Map.of("status", status, "message", String.valueOf(problem.detail()))).body);
    }

    void send(HttpExchange exchange) {
        Map<String, String> all = new HashMap<>(Map.of("Content-Type", "application/json;charset=UTF-8",
                "Cache-Control", "no-store", "X-Content-Type-Options", "nosniff"));
        all.putAll(headers);
        exchange.respond(status, all, body.getBytes(UTF_8));
    }
}
