package dev.roster.api.registry;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A health check of an instance, with its last result.
 *
 * @param id unique within the instance
 * @param ttl how long a report from the instance is valid, null if it does not report
 * @param tcp the TCP probe, null if there is none
 * @param http the HTTP probe, null if there is none
 * @param grpc the gRPC probe, null if there is none
 * @param interval how often a member probes the instance, null if it does not
 * @param timeout the timeout of a probe, null if there are none
 * @param successes how many consecutive probes must succeed, null if there are none
 * @param failures how many consecutive probes must fail, null if there are none
 * @param deregisterAfter how long it may be critical before the instance is removed, null for no limit
 * @param status the last result
 * @param output why it has this status; empty only when it passes
 * @param since since when, by the clock of the member that noted it
 */
public record Check(String id, @Nullable Duration ttl, @Nullable TcpProbe tcp, @Nullable HttpProbe http,
        @Nullable GrpcProbe grpc, @Nullable Duration interval, @Nullable Duration timeout, @Nullable Integer successes,
        @Nullable Integer failures, @Nullable Duration deregisterAfter, CheckStatus status, String output,
        Instant since) {}
