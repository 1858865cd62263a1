package dev.roster.server.protocol.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.port.HttpExchange;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** A response. */
@FunctionalInterface
interface Reply {

    Reply OK = status(200);
    Reply REGISTERED = status(204);

    /** In response to a heartbeat, makes the client register again. */
    Reply NOT_FOUND = status(404);

    /**
     * Makes a client fetch the whole registry in place of a delta. It has no body: Spring's client would try to parse
     * one, fail, and fetch nothing.
     */
    Reply FETCH_ALL = exchange -> exchange.respond(403, Map.of("Roster-Reason", "No delta now: fetch all applications"),
            new byte[0]);

    void send(HttpExchange exchange);

    /** Returns the response to a request that has failed. It makes a client try the next member. */
    static Reply of(ProblemReport problem) {
        int status = problem.kind().status();
        Map<String, String> headers = new HashMap<>(problem.headers());
        headers.put("Content-Type", "text/plain; charset=utf-8");
        headers.put("X-Content-Type-Options", "nosniff");
        if (status == 401) {
            headers.put("WWW-Authenticate", "Basic realm=\"roster\", charset=\"UTF-8\"");
        } else if (status == 429 || status == 503) {
            headers.put("Retry-After",
                    Long.toString(Math.max(1, requireNonNullElse(problem.retryAfter(), Duration.ZERO).toSeconds())));
        }
        String given = problem.violations().stream().filter(violation -> violation.value() != null)
                .map(violation -> "; got " + violation.value()).collect(Collectors.joining());
        return exchange -> exchange.respond(status, headers, (problem.detail() + given + "\n").getBytes(UTF_8));
    }

    static ProblemException refusal(ProblemKind kind, String detail) {
        return new ProblemException(ProblemReport.of(kind, detail));
    }

    private static Reply status(int status) {
        return exchange -> exchange.respond(status, Map.of(), new byte[0]);
    }
}
