package dev.roster.server.cluster;

import java.time.Duration;

/**
 * The leader's self-preservation: when very many leases are overdue at once, their expiry is suspended, because a
 * network partition is more likely than a mass failure. Calls the leader; thread-safe.
 */
public interface LeaseExpiry {

    /**
     * Returns the leader's lease expiry state.
     *
     * @throws dev.roster.server.store.StoreException.StoreUnavailableException if there is no leader
     */
    LeaseExpiryState state();

    /**
     * Expires the leases that self-preservation is holding. Does nothing if there are none.
     *
     * @return the state afterwards
     * @throws dev.roster.server.store.StoreException.StoreUnavailableException if there is no leader
     */
    LeaseExpiryState release();

    /**
     * The leader's lease expiry state at one moment.
     *
     * @param leases the number of leases
     * @param overdue how many were not kept alive in time
     * @param heldBack whether self-preservation is suspending their expiry
     * @param heldFor for how long already; zero if it is not
     */
    record LeaseExpiryState(int leases, int overdue, boolean heldBack, Duration heldFor) {}
}
