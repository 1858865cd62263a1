package dev.roster.api.kv;

import java.time.Duration;

/**
 * A lease, with which its keys are deleted unless it is renewed in time.
 *
 * @param id 16 hexadecimal digits, as etcdctl shows them
 * @param ttl what it was granted for, and what a renewal gives it again
 * @param remaining how long it lasts from now without a renewal
 */
public record KeyLease(String id, Duration ttl, Duration remaining) {}
