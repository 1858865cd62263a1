package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instances that a heartbeat of their shared lease has renewed.
 *
 * @param digest an opaque value that changes with the set of instances
 * @param count how many there are
 * @param instances all of them; null if the heartbeat sent this digest
 */
public record InstanceLease(String digest, int count, @Nullable List<InstanceName> instances) {

    /** The header with which a registration names the lease to join. */
    public static final String HEADER = "Roster-Lease";

    public InstanceLease {
        instances = instances == null ? null : List.copyOf(instances);
    }
}
