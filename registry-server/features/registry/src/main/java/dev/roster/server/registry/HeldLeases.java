package dev.roster.server.registry;

import dev.roster.server.store.LeaseId;
import java.time.Duration;
import java.util.Set;

/** The leases that self-preservation keeps, as this member knows them while it leads. */
@FunctionalInterface
public interface HeldLeases {

    /**
     * Returns the leases that are held now, and those of the marked ones that have had no heartbeat since. If an
     * election has interrupted the hold of the marked ones, it goes on.
     *
     * @param marked those of the instances that are stored as silent
     * @param heldFor the age of the oldest mark
     */
    Set<LeaseId> find(Set<LeaseId> marked, Duration heldFor);
}
