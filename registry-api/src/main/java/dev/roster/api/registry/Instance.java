package dev.roster.api.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A registered instance of a service.
 *
 * @param namespace namespace of the service
 * @param service name of the service
 * @param id unique within the service
 * @param host IP address or DNS name
 * @param port main TCP port
 * @param secure whether consumers use TLS on the main port
 * @param ports further ports by name, possibly none
 * @param ttl how long it lives without a heartbeat, null for a persistent instance, which lives until it is removed
 * @param status the effective status
 * @param statusSource the source of that status
 * @param statusSince since when, by the clock of the member that noted the change
 * @param flapping whether it is excluded until it is stable, because its status changes too often
 * @param statusChanges how often it became healthy or ceased to be within the window that ended with the last change
 * @param zone failure domain, null if none was given
 * @param cluster group of instances within the service, null if none was given
 * @param version its application version, null if not reported
 * @param tags free-form labels, ordered, possibly none
 * @param weight its effective relative share of the traffic, 0 to 10,000; 0 means none
 * @param metadata its effective free-form key-value pairs, possibly empty
 * @param checks its checks with their results, possibly none
 * @param override an operator's override, null if there is none
 * @param maintenance set while its host is in maintenance, otherwise null
 * @param registeredAt when this registration was written, by the clock of the member that received the request
 * @param revision store revision of the last change of this record
 * @param origin the original data from another registry's client, null if it was registered by this API
 * @param failing the health indicators that it reports as failing; otherwise null, and always in lookups
 * @param lastResort true if callers get it only because its service has no better instance: in spite of failing
 *     indicators, a remembered drain or missing heartbeats. Otherwise null
 * @param silentSince since when self-preservation keeps it without heartbeats, otherwise null
 */
public record Instance(String namespace, String service, String id, String host, int port, boolean secure,
        Map<String, Integer> ports, @Nullable Duration ttl, InstanceStatus status, StatusSource statusSource,
        Instant statusSince, boolean flapping, int statusChanges, @Nullable String zone, @Nullable String cluster,
        @Nullable String version,
        List<String> tags, double weight, Map<String, String> metadata, List<Check> checks,
        @Nullable InstanceOverride override, @Nullable HostMaintenance maintenance, Instant registeredAt,
        long revision, @Nullable InstanceOrigin origin, @Nullable List<FailingIndicator> failing,
        @Nullable Boolean lastResort, @Nullable Instant silentSince) {
    public Instance {
        if (statusSource == null) {
            // A last good copy on disk may be from before there were checks and weights.
            statusSource = StatusSource.REGISTERED;
            status = status == null ? InstanceStatus.UP : status;
            statusSince = statusSince == null ? registeredAt : statusSince;
            weight = weight == 0 ? 1 : weight;
        }
        ports = ports == null ? Map.of() : Map.copyOf(ports);
        tags = tags == null ? List.of() : List.copyOf(tags);
        metadata = metadata == null ? Map.of() : Map.copyOf(metadata);
        checks = checks == null ? List.of() : List.copyOf(checks);
        failing = failing == null ? null : List.copyOf(failing);
    }

    /** Creates an instance that is up and has only the basic attributes. */
    public Instance(String namespace, String service, String id, String host, int port, boolean secure, Duration ttl,
            @Nullable String zone, Map<String, String> metadata, Instant registeredAt, long revision) {
        this(namespace, service, id, host, port, secure, Map.of(), ttl, InstanceStatus.UP, StatusSource.REGISTERED,
                registeredAt, false, 0, zone, null, null, List.of(), 1, metadata, List.of(), null, null, registeredAt,
                revision, null, null, null, null);
    }
}
