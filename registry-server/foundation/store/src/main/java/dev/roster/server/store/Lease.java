package dev.roster.server.store;

import java.time.Duration;
import java.util.List;

/**
 * A lease as the state machine holds it. Deadlines are not part of the state: only the leader tracks them.
 *
 * @param id its id
 * @param ttl how long it lives without a keep-alive
 */
public record Lease(LeaseId id, Duration ttl) {

    /** Memory of a lease with one attached key (measured: docs/internals/store.md). An image needs less. */
    public static final int MEMORY_BYTES = 176;

    /**
     * A lease that has held a key with this prefix is punctual: it expires on time, exempt from self-preservation.
     * Clients let their own keys expire on purpose, so that does not indicate a network failure.
     */
    public static final Key PUNCTUAL_PREFIX = Key.of("kv/");

    /**
     * Keys with this prefix are instances. Self-preservation counts a lease once for each that it holds, and at least
     * once. {@link TxnLeases#released} depends on it, so it can never change.
     */
    public static final Key INSTANCE_PREFIX = Key.of("registry/");

    /**
     * A lease and how long it has to live.
     *
     * @param lease the lease
     * @param remaining until it expires without a keep-alive, 0 or more; by the leader's clock, as of about now
     * @param keys the keys that are attached to it, in key order; as of about now, not of one revision
     */
    public record LeaseStatus(Lease lease, Duration remaining, List<Key> keys) {
        public LeaseStatus {
            keys = List.copyOf(keys);
        }
    }
}
