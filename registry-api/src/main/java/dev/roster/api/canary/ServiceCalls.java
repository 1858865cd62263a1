package dev.roster.api.canary;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The recent calls of a service, as its callers have reported them.
 *
 * @param start when the first point begins
 * @param resolution the time that a point covers; the last point is still filling
 * @param versions ordered by version
 * @param complete false if a member has dropped counts at a limit
 * @param unheardMembers members that did not respond, whose counts are missing
 */
public record ServiceCalls(Instant start, Duration resolution, List<VersionCalls> versions, boolean complete,
        List<String> unheardMembers) {

    public ServiceCalls {
        versions = List.copyOf(versions);
        unheardMembers = List.copyOf(unheardMembers);
    }

    /**
     * The calls of one version.
     *
     * @param version empty for instances without one
     * @param total all points together
     * @param points oldest first
     */
    public record VersionCalls(String version, CallSummary total, List<CallSummary> points) {

        public VersionCalls {
            points = List.copyOf(points);
        }
    }
}
