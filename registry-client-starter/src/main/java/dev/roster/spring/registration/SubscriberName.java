package dev.roster.spring.registration;

import dev.roster.spring.discovery.RosterDiscoveryProperties;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.util.ClassUtils;

/**
 * The name of an application's stream, made from its id in the registry. Gray releases select an instance by it. For
 * the starter's own use.
 */
public final class SubscriberName {

    private static final int DEFAULT_PORT = 8080;

    private SubscriberName() {}

    static String of(String service, String id, String host, int port) {
        boolean unique = id.contains(service) || id.endsWith(host + ":" + port);
        return unique ? id : service + ":" + id;
    }

    /**
     * Predicts the name before configuration is imported, so that an instance that a gray release names starts with
     * that version. Empty where it takes a running web server, a servlet container or a name lookup. The registration
     * sets the final name.
     */
    public static Optional<String> predict(Binder binder, String application) {
        try {
            RosterDiscoveryProperties properties = binder.bindOrCreate("roster.discovery",
                    RosterDiscoveryProperties.class);
            int port = Objects.requireNonNullElseGet(properties.port(), () -> webPort(binder));
            if (port <= 0 || !properties.register()
                    || (properties.instanceId() == null && WarDeployment.isStarting())) {
                return Optional.empty();
            }
            String service = Objects.requireNonNullElse(properties.serviceName(), application);
            return host(binder, properties).map(host -> of(service,
                    Objects.requireNonNullElse(properties.instanceId(), RosterRegistration.defaultId(host, port, "")),
                    host,
                    port));
        } catch (BindException e) {
            // A placeholder may refer to the imported configuration; a real mistake stops the start later.
            return Optional.empty();
        }
    }

    private static int webPort(Binder binder) {
        boolean web = !binder.bind("spring.main.web-application-type", String.class).orElse("").equalsIgnoreCase("none")
                && Stream.of("org.springframework.web.servlet.DispatcherServlet",
                        "org.springframework.web.reactive.DispatcherHandler")
                        .anyMatch(name -> ClassUtils.isPresent(name, null));
        return web ? binder.bind("server.port", Integer.class).orElse(DEFAULT_PORT) : 0;
    }

    private static Optional<String> host(Binder binder, RosterDiscoveryProperties properties) {
        if (properties.host() != null || properties.networkInterface() != null) {
            return Optional.ofNullable(properties.host());
        }
        String bound = binder.bind("server.address", String.class).orElse("").strip();
        if (!InstanceHost.isWildcard(bound)) {
            return Optional.of(bound);
        }
        if (properties.preferHostname()) {
            return Optional.empty();
        }
        try (InetUtils network = new InetUtils(
                binder.bindOrCreate(InetUtilsProperties.PREFIX, InetUtilsProperties.class))) {
            return Optional.ofNullable(network.findFirstNonLoopbackAddress()).map(InetAddress::getHostAddress);
        }
    }
}
