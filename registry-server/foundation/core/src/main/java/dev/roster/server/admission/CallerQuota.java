package dev.roster.server.admission;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;

/** Limits the concurrent requests or streams of each caller: a user at an address. Thread-safe. */
public final class CallerQuota {
    private static final String AT = " at ";

    private final String what;
    private final int max;
    private final Duration retryAfter;
    private final Counter refused;
    private final ConcurrentHashMap<String, Integer> taken = new ConcurrentHashMap<>();

    /** @param what what is counted, in the plural, such as {@code requests} */
    public CallerQuota(String what, int max, Duration retryAfter, MeterRegistry meters) {
        this.what = what;
        this.max = max;
        this.retryAfter = retryAfter;
        this.refused = Counter.builder("roster.caller.refused").tag("what", what)
                .description("Requests and streams rejected by a caller's concurrency limit").register(meters);
    }

    /** Returns the key under which a caller is counted. */
    public static String holder(Caller caller) {
        return caller.name() + AT + caller.address();
    }

    /** Returns the user of a {@link #holder}. */
    public static String user(String holder) {
        int end = holder.lastIndexOf(AT);
        return end < 0 ? holder : holder.substring(0, end);
    }

    /** Takes one for a {@link #holder}, or throws a {@link ProblemException} with status 429. */
    public void take(String holder) {
        int now = taken.merge(holder, 1, Integer::sum);
        if (now > max) {
            give(holder);
            refused.increment();
            throw new ProblemException(ProblemReport
                    .of(ProblemKind.TOO_MANY_REQUESTS,
                            "One user at one address may have " + max + " " + what + " at the same time at a member")
                    .withRetryAfter(retryAfter));
        }
    }

    public void give(String holder) {
        taken.computeIfPresent(holder, (_, count) -> count == 1 ? null : count - 1);
    }

    int holders() {
        return taken.size();
    }
}
