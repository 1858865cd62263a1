package dev.roster.api.registry;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The data with which a caller registers an instance.
 *
 * @param host IP address or DNS name under which consumers reach the instance, 1 to 253 characters
 * @param port main TCP port, 1 to 65535
 * @param secure whether consumers use TLS on the main port; null means false
 * @param ports further ports by name, at most 16, each 1 to 65535; null means none
 * @param persistent whether it lives until it is removed, without heartbeats; null means false
 * @param ttl how long the instance lives without a heartbeat, 1 s to 1 day; null means 30 s; not for a persistent one
 * @param status its status; null means {@link InstanceStatus#UP}
 * @param zone failure domain, such as a data center or an availability zone
 * @param cluster group of instances within the service
 * @param version its application version
 * @param tags free-form labels, at most 32 of 1 to 63 characters; null means none
 * @param weight relative share of the traffic, 0 to 10,000; null means 1
 * @param metadata free-form key-value pairs, at most 64 entries, names up to 63 characters, values up to 1,024; null
 *     means none
 * @param checks its health checks, at most 8; null means heartbeats only
 */
public record InstanceRegistration(@Nullable String host, @Nullable Integer port, @Nullable Boolean secure,
        @Nullable Map<String, Integer> ports, @Nullable Boolean persistent, @Nullable Duration ttl,
        @Nullable InstanceStatus status, @Nullable String zone, @Nullable String cluster, @Nullable String version,
        @Nullable List<String> tags, @Nullable Double weight, @Nullable Map<String, String> metadata,
        @Nullable List<CheckRegistration> checks) {

    /** Creates a registration with only the basic attributes. */
    public InstanceRegistration(@Nullable String host, @Nullable Integer port, @Nullable Boolean secure,
            @Nullable Duration ttl, @Nullable String zone, @Nullable Map<String, String> metadata) {
        this(host, port, secure, null, null, ttl, null, zone, null, null, null, null, metadata, null);
    }
}
