package dev.roster.server.store;

/** What created a revision. */
public enum RevisionCause {
    /** A transaction. */
    WRITE,
    /** Leases expired or were revoked, and their keys were deleted. */
    LEASE_END,
    /** The revision is too old, or this member received it in a snapshot. */
    UNKNOWN
}
