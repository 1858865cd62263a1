package dev.roster.spring.registration;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.spring.discovery.InstanceMetadata;
import dev.roster.spring.discovery.RosterServiceInstance;
import java.net.URI;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.serviceregistry.Registration;

/**
 * An application's registration. With a web server, the port is known only once that has started; until then it is 0.
 */
public final class RosterRegistration implements Registration {
    private static final int MAX_ID_CHARACTERS = 128;
    private static final int MAX_METADATA = 64;

    private final String service;
    private final @Nullable String id;
    private final String deployment;
    private final String host;
    private volatile int port;
    private volatile int managementPort;
    private final boolean secure;
    private final Duration ttl;
    private final @Nullable String zone;
    private volatile Map<String, String> metadata;

    /**
     * Creates a registration.
     *
     * @param service name of the service
     * @param id unique within the service; null means host and port, which stay the same when the instance is started again,
     *     so that one that crashed is replaced by its successor at once
     * @param host host name or IP address at which callers reach the instance
     * @param port 1 to 65535, 0 if not known yet
     * @param secure whether callers use TLS
     * @param ttl how long the instance lives without a heartbeat, 1 s to 1 day
     * @param zone failure domain, null if unknown
     * @param metadata free-form key-value pairs; a weight, tags and further ports in it become those of the
     *     registration too
     */
    public RosterRegistration(String service, @Nullable String id, String host, int port, boolean secure, Duration ttl,
            @Nullable String zone, Map<String, String> metadata) {
        this(service, id, "", host, port, secure, ttl, zone, metadata);
    }

    /** The default id ends with {@code deployment}, unless that is empty: the WARs of a container share host and port. */
    RosterRegistration(String service, @Nullable String id, String deployment, String host, int port, boolean secure,
            Duration ttl, @Nullable String zone, Map<String, String> metadata) {
        this.service = service;
        this.id = id;
        this.deployment = deployment;
        this.host = host;
        this.port = port;
        this.secure = secure;
        this.ttl = ttl;
        this.zone = zone;
        this.metadata = Map.copyOf(metadata);
    }

    void initializePort(int known) {
        port = known;
    }

    /** Sets the port of the management server, which is told unless the metadata has one. */
    void initializeManagementPort(int known) {
        managementPort = known;
    }

    /** Sets an entry of the metadata if there is room for it, or removes it for null. */
    synchronized void setMetadata(String name, @Nullable String value) {
        Map<String, String> changed = new LinkedHashMap<>(metadata);
        if (changed.remove(name) != null || told().size() < MAX_METADATA) {
            changed.compute(name, (key, before) -> value);
            metadata = Map.copyOf(changed);
        }
    }

    InstanceRegistration toRequest() {
        Map<String, String> all = told();
        MetadataFields fields = MetadataFields.of(all);
        return new InstanceRegistration(host, port, secure, fields.ports(), null, ttl, null, zone, null,
                fields.version(),
                fields.tags(), fields.weight(), all, null);
    }

    private Map<String, String> told() {
        Map<String, String> all = new LinkedHashMap<>(metadata);
        if (managementPort > 0) {
            all.putIfAbsent(InstanceMetadata.MANAGEMENT_PORT, String.valueOf(managementPort));
        }
        return all;
    }

    @Override
    public String getServiceId() {
        return service;
    }

    @Override
    public String getInstanceId() {
        return id == null ? defaultId(host, port, deployment) : id;
    }

    @Override
    public String getHost() {
        return host;
    }

    @Override
    public int getPort() {
        return port;
    }

    @Override
    public boolean isSecure() {
        return secure;
    }

    @Override
    public URI getUri() {
        return RosterServiceInstance.uri(getScheme(), host, port);
    }

    @Override
    public String getScheme() {
        return secure ? "https" : "http";
    }

    /**
     * Returns the metadata. As with Spring Cloud's other registrations, {@code put} and {@code remove} change it; once the
     * instance is registered, register it again to send the change.
     */
    @Override
    public Map<String, String> getMetadata() {
        Map<String, String> all = told();
        if (zone != null) {
            all.putIfAbsent(InstanceMetadata.ZONE, zone);
        }
        return new AbstractMap<>() {
            @Override
            public Set<Entry<String, String>> entrySet() {
                return all.entrySet();
            }

            @Override
            public @Nullable String put(String name, String value) {
                setMetadata(name, value);
                return all.put(name, value);
            }

            @Override
            public @Nullable String remove(@Nullable Object name) {
                setMetadata(String.valueOf(name), null);
                return all.remove(name);
            }
        };
    }

    @Override
    public String toString() {
        return service + "/" + getInstanceId() + " at " + getUri();
    }

    static String defaultId(String host, int port, String deployment) {
        String id = (host + ":" + port + ":" + deployment).replaceAll("[^A-Za-z0-9.:_-]", "-")
                .replaceAll("^[^A-Za-z0-9]+|[^A-Za-z0-9]+$", "");
        return id.length() <= MAX_ID_CHARACTERS ? id : id.substring(id.length() - MAX_ID_CHARACTERS);
    }
}
