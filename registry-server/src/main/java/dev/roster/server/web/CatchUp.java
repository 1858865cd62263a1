package dev.roster.server.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.springframework.web.servlet.HandlerInterceptor;

/**
 * Refuses reads, on every edge, until this member has had all data once. While it replays its log it shows each state that there ever
 * was, beginning with an empty one. Thread-safe.
 */
public final class CatchUp {

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final BooleanSupplier caughtUp;
    private volatile boolean done;

    /** @param caughtUp is not asked again once it has said yes */
    public CatchUp(BooleanSupplier caughtUp) {
        this.caughtUp = caughtUp;
    }

    /** Throws {@code no-leader}, after which clients ask another member, unless this one has caught up. */
    public void require() {
        if (!done) {
            if (!caughtUp.getAsBoolean()) {
                throw new ProblemException(ProblemReport.of(ProblemKind.NO_LEADER,
                        "This member has not caught up since its start. Ask another one, or try again")
                        .withRetryAfter(RETRY));
            }
            done = true;
        }
    }

    /** Returns what does so for the API. Changes need no refusal: they are compared with the present when they are made. */
    HandlerInterceptor ofReads() {
        return new HandlerInterceptor() {
            @Override
            public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
                if (!done && isRead(request)) {
                    require();
                }
                return true;
            }
        };
    }

    private static boolean isRead(HttpServletRequest request) {
        return request.getMethod().equals("GET") || request.getMethod().equals("HEAD")
                || request.getRequestURI().equals("/api/v1/watch");
    }
}
