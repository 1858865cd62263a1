package dev.roster.server.store;

import java.time.Duration;
import java.util.List;

/**
 * A lease as the state machine holds it. Deadlines are not part of the state: only the leader judges them.
 *
 * @param id its id
 * @param ttl how long it lives without a keep-alive
 */
public record Lease(LeaseId id, Duration ttl) {

    /** What it takes in memory with its list of one key (measured: docs/internals/store.md). In an image it is less. */
    public static final int MEMORY_BYTES = 176;

    /**
     * A lease that has held a key with this prefix is punctual: it ends on time, however many others do. Clients let their own keys lapse
     * on purpose, so that says nothing about the network.
     */
    public static final Key PUNCTUAL_PREFIX = Key.of("kv/");

    /**
     * A lease and how long it has to live.
     *
     * @param lease the lease
     * @param remaining until it ends if nobody keeps it alive, 0 or more; by the leader's clock, as of about now
     * @param keys the keys that are attached to it, in key order; as of about now, not of one revision
     */
    public record LeaseStatus(Lease lease, Duration remaining, List<Key> keys) {
        public LeaseStatus {
            keys = List.copyOf(keys);
        }
    }
}
