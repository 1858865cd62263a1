package dev.roster.api.canary;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The calls that an application has made since its last report.
 *
 * @param calls at most {@value #MAX_ENTRIES}; required
 * @param withoutInstance by service, the calls for which no instance could be chosen; at most {@value #MAX_ENTRIES}
 *     services
 */
public record CallReportRequest(@Nullable List<CallCountRequest> calls,
        @Nullable Map<String, Integer> withoutInstance) {
    /** Limit (Canaries): Service versions in one call report. */
    public static final int MAX_ENTRIES = 1000;

    /** Creates a report of calls that were sent to an instance. */
    public CallReportRequest(@Nullable List<CallCountRequest> calls) {
        this(calls, null);
    }

    /**
     * The calls of one version of a service.
     *
     * @param service the called service, in the same namespace; required
     * @param version null if the instances have none
     * @param errors how many calls failed; null for none
     * @param latencies the number of calls in each of the {@link dev.roster.routing.LatencyBuckets}; trailing zeros may
     *     be left out. Required
     * @param clientErrors how many calls got a 4xx status; null for none
     */
    public record CallCountRequest(@Nullable String service, @Nullable String version, @Nullable Integer errors,
            @Nullable List<Integer> latencies, @Nullable Integer clientErrors) {

        /** Creates one without {@code clientErrors}. */
        public CallCountRequest(@Nullable String service, @Nullable String version, @Nullable Integer errors,
                @Nullable List<Integer> latencies) {
            this(service, version, errors, latencies, null);
        }
    }
}
