package dev.roster.api.coordination;

/**
 * A barrier as a whole.
 *
 * @param namespace its namespace
 * @param name its name
 * @param phase its phase
 * @param parties the number of parties
 * @param standing how many have arrived and not left
 * @param revision store revision that this shows
 */
public record BarrierState(String namespace, String name, BarrierPhase phase, int parties, int standing,
        long revision) {}
