package dev.roster.server.store.raft;

import java.time.Duration;

/**
 * The leader's lease expiry state at one moment.
 *
 * @param leases leases that are not being revoked
 * @param overdue those of them that are past their deadline
 * @param heldBack whether self-preservation is active
 * @param heldFor for how long it has been; zero if it is not
 */
public record ExpiryState(int leases, int overdue, boolean heldBack, Duration heldFor) {

    /** The state of a member that is not in charge of expiry. */
    public static final ExpiryState NONE = new ExpiryState(0, 0, false, Duration.ZERO);
}
