package dev.roster.api.kv;

import java.time.Duration;

/**
 * A lease, whose keys are deleted unless it is renewed in time.
 *
 * @param id 16 hexadecimal digits, as etcdctl shows them
 * @param ttl the granted time to live, which a renewal restores
 * @param remaining how long it lasts from now without a renewal
 */
public record KeyLease(String id, Duration ttl, Duration remaining) {}
