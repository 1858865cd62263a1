package dev.roster.api.coordination;

import java.util.List;

/**
 * A barrier and the parties at it.
 *
 * @param namespace its namespace
 * @param name its name
 * @param phase its phase
 * @param parties the number of parties
 * @param arrivals the parties that have arrived and not left, in order of arrival
 * @param revision store revision that this shows
 */
public record Barrier(String namespace, String name, BarrierPhase phase, int parties, List<BarrierArrival> arrivals,
        long revision) {
    public Barrier {
        arrivals = List.copyOf(arrivals);
    }
}
