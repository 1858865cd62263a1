package dev.roster.api.rollout;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests that an instance has served since its last report.
 *
 * @param instance its id; required
 * @param process a random id of its process, sent until one report has been accepted. It marks a start
 * @param version the version of its code; null if it has none
 * @param items the version of each item that it uses, by {@code namespace/item}; at most {@value #MAX_ITEMS}
 * @param changed the items of the last change that this process has received
 * @param period the time that the report covers; required
 * @param errors how many requests ended with a 5xx status or an exception
 * @param clientErrors how many ended with a 4xx status
 * @param timeouts how many were cancelled, or stayed open for five seconds
 * @param consecutiveErrors how many requests in a row have failed last
 * @param latencies the number of completed requests in each of the {@link dev.roster.routing.LatencyBuckets}; required
 */
public record RequestReportRequest(@Nullable String instance, @Nullable String process, @Nullable String version,
        @Nullable Map<String, Long> items, @Nullable List<String> changed, @Nullable Duration period,
        @Nullable Integer errors, @Nullable Integer clientErrors, @Nullable Integer timeouts,
        @Nullable Integer consecutiveErrors, @Nullable List<Integer> latencies) {

    /** Limit (Canaries): Items in a report of served requests. */
    public static final int MAX_ITEMS = 100;
}
