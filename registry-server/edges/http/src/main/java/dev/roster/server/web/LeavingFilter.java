package dev.roster.server.web;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Sends writers to another member shortly before this one closes its connections. A rejected write can be retried
 * elsewhere; after a closed connection its outcome would be unknown.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 21)
public final class LeavingFilter extends OncePerRequestFilter {

    /** Read before responding: closing a connection with unread bytes may lose the response. */
    private static final int READ_BYTES = 16 * 1024;

    private final ProblemWriter problems;
    private volatile boolean leaving;

    LeavingFilter(ProblemWriter problems) {
        this.problems = problems;
    }

    public void setLeaving(boolean leaving) {
        this.leaving = leaving;
    }

    boolean isLeaving() {
        return leaving;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !leaving || !ApiPaths.isApi(request) || request.getMethod().equals("GET")
                || request.getMethod().equals("HEAD");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException {
        request.getInputStream().readNBytes(READ_BYTES);
        problems.write(request, response, ProblemReport
                .of(ProblemKind.OVERLOADED,
                        "This member is leaving the cluster; nothing was changed. Ask another member")
                .withRetryAfter(Duration.ofSeconds(1)));
    }
}
