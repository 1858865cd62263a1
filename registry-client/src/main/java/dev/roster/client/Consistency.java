package dev.roster.client;

/** The consistency level of reads. */
public enum Consistency {
    /**
     * Reads the responding member's local state without contacting the others. Never older than any earlier response to
     * this client.
     */
    LOCAL,
    /** Reflects every change that was acknowledged to any client before the call. */
    LINEARIZABLE
}
