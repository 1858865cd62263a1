package dev.roster.server.protocol.apollo;

import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.port.Response;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Responses with the headers that all of this protocol have. */
final class Responses {

    private static final String JSON = "application/json;charset=UTF-8";

    static final Response NOT_MODIFIED = uncached(304, JSON, "");

    private Responses() {}

    static Response text(String text) {
        return uncached(200, "text/plain;charset=UTF-8", text);
    }

    static Response json(Object value) {
        return uncached(200, JSON, JsonMapper.shared().writeValueAsString(value));
    }

    static Response of(ProblemReport problem) {
        int status = problem.kind().status();
        return json(Map.of("status", status, "message", problem.detail())).withStatus(status)
                .withHeaders(problem.headers()).withRetryAfter(problem);
    }

    private static Response uncached(int status, String type, String body) {
        return Response.of(status, type, body).withHeader("Cache-Control", "no-store").noSniff();
    }
}
