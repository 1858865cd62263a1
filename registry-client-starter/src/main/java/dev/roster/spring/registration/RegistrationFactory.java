package dev.roster.spring.registration;

import dev.roster.routing.Lanes;
import dev.roster.spring.client.ApplicationName;
import dev.roster.spring.client.ReadOnlyMode;
import dev.roster.spring.client.RosterSetupException;
import dev.roster.spring.discovery.InstanceMetadata;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.lane.RosterLaneProperties;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.web.context.reactive.ConfigurableReactiveWebEnvironment;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.core.env.Environment;

/** Works out what to register, from properties, environment and network interfaces. */
final class RegistrationFactory {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrationFactory.class);

    private static final String DEFAULT_BASE_PATH = "/actuator";
    /** The server takes 64 entries; a management port and a warning may be added later. */
    private static final int MAX_ENTRIES_WITH_FACTS = 62;

    private final RosterDiscoveryProperties properties;
    private final Environment environment;
    private final InetUtils network;
    private final Map<String, String> facts;
    private final List<RosterRegistrationCustomizer> customizers;
    private final @Nullable WarDeployment war;

    RegistrationFactory(RosterDiscoveryProperties properties, Environment environment, InetUtils network,
            Map<String, String> facts, List<RosterRegistrationCustomizer> customizers, @Nullable WarDeployment war) {
        this.properties = properties;
        this.environment = environment;
        this.network = network;
        this.facts = facts;
        this.customizers = customizers;
        this.war = war;
    }

    /**
     * Returns the registration; its port is 0 if that is to be the server's. One that will never have a port is not checked.
     *
     * @param servers the addresses of Roster
     */
    RosterRegistration create(List<URI> servers, MainServer server) {
        Integer port = properties.port();
        String service = Objects.requireNonNullElse(properties.serviceName(), ApplicationName.of(environment));
        WarDeployment.Connector connector = war == null ? null : war.connector();
        // Another port than the connector's is that of a proxy or a port mapping, which has its own address.
        String bound = connector != null && (port == null || port == connector.port()) ? connector.host() : "";
        InstanceHost host = InstanceHost.find(properties, environment, network, server, bound);
        if (war != null && port == null) {
            port = portOfContainer(connector, host, servers);
        } else if (server != MainServer.NONE || port != null) {
            host.requireReachable(servers);
        }
        if (port != null || (war == null && server != MainServer.NONE)) {
            if (properties.serviceName() == null && !ApplicationName.isGiven(environment)) {
                LOG.warn("spring.application.name is not set: the application registers as service '{}', "
                        + "together with all others that have no name. Set it to the name that callers use", service);
            }
        }
        Map<String, String> metadata = metadata();
        String lane = RosterLaneProperties.of(environment).name();
        if (lane != null) {
            service = Lanes.companionOf(service);
            metadata.put(Lanes.METADATA, lane);
        }
        boolean secure = Objects.requireNonNullElseGet(properties.secure(),
                () -> connector == null ? server.usesTls(environment) : connector.tls());
        return new RosterRegistration(service, properties.instanceId(), war == null ? "" : war.name(), host.name(),
                port == null ? 0 : port, secure, properties.ttl(), properties.zone(), metadata);
    }

    /**
     * Returns the port of a WAR, or null with a warning if callers could not reach it. The deployment goes on, since a
     * container that only a local proxy reaches is common, and its applications may only need configuration.
     */
    private @Nullable Integer portOfContainer(WarDeployment.@Nullable Connector connector, InstanceHost host,
            List<URI> servers) {
        if (ReadOnlyMode.isOn(environment)) {
            return null;
        }
        String problem = "Its servlet container does not reveal an HTTP port.";
        if (connector != null) {
            try {
                host.requireReachable(servers);
                return connector.port();
            } catch (RosterSetupException e) {
                problem = e.getMessage();
            }
        }
        LOG.warn(
                "The application is not registered. {} Set roster.discovery.port to the port at which callers reach it,"
                        + " and roster.discovery.host and roster.discovery.secure if needed, or set"
                        + " roster.discovery.register=false",
                problem);
        return null;
    }

    private Map<String, String> metadata() {
        Map<String, String> metadata = new LinkedHashMap<>(facts);
        metadata.put(InstanceMetadata.SPRING_BOOT, SpringBootVersion.getVersion());
        Integer weight = properties.weight();
        if (weight != null) {
            metadata.put(InstanceMetadata.WEIGHT, weight.toString());
        }
        if (!properties.tags().isEmpty()) {
            metadata.put(InstanceMetadata.TAGS, InstanceMetadata.joinTags(properties.tags()));
        }
        properties.ports().forEach((name, port) -> metadata.put(InstanceMetadata.PORT_PREFIX + name, port.toString()));
        String path = contextPath();
        if (!path.isEmpty()) {
            metadata.put(InstanceMetadata.CONTEXT_PATH, path);
        }
        management(metadata);
        metadata.putAll(properties.metadata());
        customizers.forEach(customizer -> customizer.customize(metadata));
        // Facts give way to the application's own entries.
        facts.forEach((name, value) -> {
            if (metadata.size() > MAX_ENTRIES_WITH_FACTS) {
                metadata.remove(name, value);
            }
        });
        return metadata;
    }

    /** Returns the path below which the application serves, with a slash before it and none after; empty for the root. */
    private String contextPath() {
        if (war != null) {
            return war.contextPath();
        }
        String property = environment instanceof ConfigurableReactiveWebEnvironment
                ? "spring.webflux.base-path"
                : "server.servlet.context-path";
        String path = environment.getProperty(property, "").strip().replaceAll("^/|/$", "");
        return path.isEmpty() ? "" : "/" + path;
    }

    // The names are those that Spring Boot Admin and others look for.
    private void management(Map<String, String> metadata) {
        Integer port = managementPort();
        if (port != null) {
            metadata.put(InstanceMetadata.MANAGEMENT_PORT, port.toString());
        }
        String context = port == null ? contextPath() : environment.getProperty("management.server.base-path", "");
        String path = context + environment.getProperty("management.endpoints.web.base-path", DEFAULT_BASE_PATH);
        if (!path.equals(DEFAULT_BASE_PATH)) {
            metadata.put(InstanceMetadata.MANAGEMENT_PATH, path);
        }
    }

    private @Nullable Integer managementPort() {
        Integer given = properties.managementPort();
        if (given != null) {
            return given;
        }
        int own = environment.getProperty("management.server.port", Integer.class, 0);
        int main = environment.getProperty("server.port", Integer.class, 8080);
        return own > 0 && own != main ? own : null;
    }
}
