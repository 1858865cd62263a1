package dev.roster.server.protocol.eureka;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.Response;
import java.util.stream.Collectors;

/** A response that may depend on the request, as the encoding of a {@link Content} does. */
@FunctionalInterface
interface Reply {

    Reply OK = Response.empty(200)::send;
    Reply REGISTERED = Response.empty(204)::send;

    /** In response to a heartbeat, makes the client register again. */
    Reply NOT_FOUND = Response.empty(404)::send;

    /**
     * Makes a client fetch the whole registry in place of a delta. It has no body: Spring's client would try to parse
     * one, fail, and fetch nothing.
     */
    Reply FETCH_ALL = Response.empty(403).withHeader("Roster-Reason", "No delta now: fetch all applications")::send;

    void send(HttpExchange exchange);

    /** Returns the response to a request that has failed. It makes a client try the next member. */
    static Reply of(ProblemReport problem) {
        int status = problem.kind().status();
        String given = problem.violations().stream().filter(violation -> violation.value() != null)
                .map(violation -> "; got " + violation.value()).collect(Collectors.joining());
        Response response = Response.of(status, "text/plain; charset=utf-8", problem.detail() + given + "\n")
                .withHeaders(problem.headers()).noSniff().withRetryAfter(problem);
        return (status == 401
                ? response.withHeader("WWW-Authenticate", "Basic realm=\"roster\", charset=\"UTF-8\"")
                : response)::send;
    }

    static ProblemException refusal(ProblemKind kind, String detail) {
        return new ProblemException(ProblemReport.of(kind, detail));
    }
}
