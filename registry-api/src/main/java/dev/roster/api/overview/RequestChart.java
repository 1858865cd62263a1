package dev.roster.api.overview;

import dev.roster.api.canary.CallSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The requests of a service over time.
 *
 * @param start the beginning of the first point
 * @param resolution the length of a point; the last one is still filling
 * @param points oldest first; one without calls is a gap, for which no requests are known
 */
public record RequestChart(Instant start, Duration resolution, List<CallSummary> points) {

    public RequestChart {
        points = List.copyOf(points);
    }
}
