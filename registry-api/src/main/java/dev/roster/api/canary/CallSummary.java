package dev.roster.api.canary;

/**
 * Reported calls, summed up.
 *
 * @param calls how many were made
 * @param errors how many of them failed
 * @param p95Millis the upper bound of the latency bucket with the 95th percentile; 0 without calls
 */
public record CallSummary(long calls, long errors, double p95Millis) {}
