package dev.roster.api.coordination;

/** The phase of a barrier. The first changes into one of the others, which are final. */
public enum BarrierPhase {
    /** Not all parties have arrived yet. */
    WAITING,
    /** All parties have arrived; later arrivals pass. */
    OPEN,
    /** A party left before all had arrived; no party passes. */
    BROKEN
}
