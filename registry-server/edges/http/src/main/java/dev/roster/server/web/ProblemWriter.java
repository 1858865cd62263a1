package dev.roster.server.web;

import dev.roster.api.Problem;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickAnswer.Header;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.stereotype.Component;
import org.springframework.web.util.DisconnectedClientHelper;
import tools.jackson.databind.json.JsonMapper;

/** Writes problem documents, whatever media type the request accepts. Thread-safe. */
@Component
public final class ProblemWriter {

    /** Media type of problem documents (RFC 9457). */
    public static final String MEDIA_TYPE = "application/problem+json";

    private static final Logger log = LoggerFactory.getLogger(ProblemWriter.class);
    private static final String CODE_ATTRIBUTE = ProblemWriter.class.getName() + ".code";

    private final JsonMapper json;

    ProblemWriter(JsonMapper json) {
        this.json = json;
    }

    /** Returns the problem code of a request's response, null if it had none. */
    static @Nullable String codeOf(HttpServletRequest request) {
        return (String) request.getAttribute(CODE_ATTRIBUTE);
    }

    void write(HttpServletRequest request, HttpServletResponse response, ProblemReport report) throws IOException {
        write(request, response, report, null);
    }

    /** Logs the problem and writes it, unless the response is committed or the client has disconnected. */
    void write(HttpServletRequest request, HttpServletResponse response, ProblemReport report,
            @Nullable Throwable cause) throws IOException {
        ProblemKind kind = report.kind();
        if (cause != null && DisconnectedClientHelper.isClientDisconnectedException(cause)) {
            log.debug("{} {}: the caller has disconnected", request.getMethod(), path(request), cause);
            return;
        }
        request.setAttribute(CODE_ATTRIBUTE, kind.code());
        log(kind, cause, request.getMethod(), path(request));
        if (response.isCommitted()) {
            return;
        }
        byte[] body = encode(report, path(request), RequestIdFilter.of(request));
        response.resetBuffer();
        response.setStatus(kind.status());
        response.setContentType(MEDIA_TYPE);
        response.setContentLength(body.length);
        response.setHeader("Cache-Control", "no-store");
        // They replace those that a handler has set before it failed.
        List<Header> headers = headers(report);
        headers.forEach(header -> response.setHeader(header.name(), null));
        headers.forEach(header -> response.addHeader(header.name(), header.value()));
        response.getOutputStream().write(body);
        response.flushBuffer();
    }

    /** Logs the problem of a shortcut and returns its response. */
    QuickAnswer answer(ProblemReport report, Throwable cause, Shortcuts.Arrival request, String pattern,
            String requestId) {
        log(report.kind(), cause, request.method(), request.path());
        List<Header> headers = headers(report);
        headers.add(new Header("Content-Type", MEDIA_TYPE));
        return new QuickAnswer(pattern, report.kind().status(), headers, encode(report, request.path(), requestId));
    }

    private static void log(ProblemKind kind, @Nullable Throwable cause, String method, String path) {
        log.atLevel(kind.level()).setCause(kind.level() == Level.ERROR ? cause : null).log("{} {} answered {} {}",
                method, path, kind.status(), kind.code());
    }

    private static List<Header> headers(ProblemReport report) {
        List<Header> headers = new ArrayList<>();
        report.headers().forEach((name, value) -> headers.add(new Header(name, value)));
        Duration retryAfter = report.retryAfter();
        if (retryAfter != null) {
            headers.add(new Header("Retry-After", Long.toString(seconds(retryAfter))));
        }
        if (report.kind() == ProblemKind.UNAUTHENTICATED) {
            headers.add(new Header("WWW-Authenticate", "Bearer realm=\"roster\""));
            headers.add(new Header("WWW-Authenticate", "Basic realm=\"roster\", charset=\"UTF-8\""));
        }
        return headers;
    }

    /**
     * Returns the document in UTF-8.
     *
     * @param path path of the request, still percent-encoded
     */
    public byte[] encode(ProblemReport report, String path, @Nullable String requestId) {
        return json.writeValueAsBytes(problem(report, path, requestId));
    }

    static Problem problem(ProblemReport report, String path, @Nullable String requestId) {
        ProblemKind kind = report.kind();
        return new Problem(kind.type(), kind.title(), kind.status(), report.detail(), path,
                kind.code(), requestId, outcome(kind), report.violations(), report.currentVersion(),
                report.currentRevision(), report.oldestRevision());
    }

    /** For retryable failures, reports whether the change may have been applied. */
    private static @Nullable String outcome(ProblemKind kind) {
        return switch (kind) {
            case OVERLOADED, DISK_FULL, STATE_FULL, NO_LEADER, UPGRADE_IN_PROGRESS, PROVIDER_AWAY, GIT_UNAVAILABLE,
                    REVISION_AHEAD,
                    TOO_MANY_REQUESTS ->
                "not-done";
            case OUTCOME_UNKNOWN, INTERNAL_ERROR -> "unknown";
            default -> null;
        };
    }

    /** Within an error page of the container the path is that of the page. */
    private static String path(HttpServletRequest request) {
        Object original = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI);
        return original == null ? request.getRequestURI() : original.toString();
    }

    private static long seconds(Duration duration) {
        return Math.max(1, duration.plusMillis(999).toSeconds());
    }
}
