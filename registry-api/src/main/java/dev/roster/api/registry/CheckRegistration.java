package dev.roster.api.registry;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A health check in an instance's registration, with exactly one of {@code ttl}, {@code tcp}, {@code http} and
 * {@code grpc}.
 *
 * @param id unique within the instance; required
 * @param ttl how long a report from the instance is valid, 1 s to 1 day
 * @param tcp the TCP probe that a member runs
 * @param http the HTTP probe that a member runs
 * @param grpc the gRPC probe that a member runs
 * @param interval how often a member probes the instance, 1 s to 1 hour; null means 10 s
 * @param timeout the timeout of a probe, 100 ms to the interval; null means 5 s, or the interval if that is shorter
 * @param successes how many consecutive probes must succeed, 1 to 10; null means 1
 * @param failures how many consecutive probes must fail, 1 to 10; null means 2
 * @param status the status before the first result; null means critical
 * @param deregisterAfter how long it may be critical before the instance is removed, 1 minute to 365 days; null means
 *     no limit
 */
public record CheckRegistration(@Nullable String id, @Nullable Duration ttl, @Nullable TcpProbe tcp,
        @Nullable HttpProbe http, @Nullable GrpcProbe grpc, @Nullable Duration interval, @Nullable Duration timeout,
        @Nullable Integer successes,
        @Nullable Integer failures, @Nullable CheckStatus status, @Nullable Duration deregisterAfter) {}
