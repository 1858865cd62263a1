package dev.roster.server.agent.relay;

import dev.roster.api.Problem;
import java.net.URI;
import java.util.List;

/** An error raised by the agent itself. It uses the servers' problem format and, where they fit, their codes. */
final class RelayError extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    enum Kind {
        MALFORMED(400, "malformed-request", "The request is not valid HTTP"), //
        UNAUTHENTICATED(401, "unauthenticated", "Valid credentials are needed"), //
        CROSS_SITE(403, "cross-site-request", "Cross-site request rejected"), //
        NOT_FOUND(404, "not-found", "There is nothing at this path"), //
        TOO_LARGE(413, "body-too-large", "The body is too large"), //
        OVERLOADED(503, "overloaded", "The agent is overloaded"), //
        NO_SERVER(503, "no-server", "The agent cannot reach any server"), //
        OUTCOME_UNKNOWN(503, "outcome-unknown", "The change may or may not have been made");

        private final int status;
        private final String code;
        private final String title;

        Kind(int status, String code, String title) {
            this.status = status;
            this.code = code;
            this.title = title;
        }
    }

    RelayError(Kind kind, String detail) {
        super(detail, null, false, false);
        this.kind = kind;
    }

    /** For a cache entry that expired or turned out corrupt just when it was needed. */
    static RelayError lostAnswer() {
        return new RelayError(Kind.NO_SERVER, "No server is reachable, and the response is no longer cached");
    }

    Kind kind() {
        return kind;
    }

    int status() {
        return kind.status;
    }

    Problem problem(String path) {
        return new Problem(URI.create("https://roster.dev/problems/" + kind.code), kind.title, kind.status,
                String.valueOf(getMessage()),
                path, kind.code, null, kind == Kind.OUTCOME_UNKNOWN ? "unknown" : "not-done", List.of(), null, null,
                null);
    }
}
