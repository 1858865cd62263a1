package dev.roster.api.canary;

/** What a running canary waits for, or why it has ended. */
public enum CanaryReason {
    /** One side has fewer calls than the plan requires, or calls of the new version have stopped. */
    TOO_FEW_CALLS,
    /** The step's interval is not over. */
    INTERVAL,
    /** The new version looks worse than allowed, but that may still be chance. */
    INCONCLUSIVE,
    /** The new version is within the plan's limits. */
    PASSED,
    /** Too many of its requests fail, or its instances keep restarting. */
    ERRORS,
    /** Its latency is too high. */
    LATENCY,
    /** A user has decided. */
    MANUAL
}
