package dev.roster.server.protocol.zookeeper;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.plugin.PortProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of ZooKeeper.
 *
 * @param port Port for clients; 0 picks a free port.
 * @param namespace Namespace of the znodes.
 * @param minSessionTimeout Shortest timeout of a session; a client that asks for less gets this.
 * @param maxSessionTimeout Longest timeout of a session; a client that asks for more gets this.
 * @param containerCheckInterval How often empty containers, and znodes whose time to live is over, are deleted.
 * @param discoveryRoots Paths below which Curator's discovery registers the services that the registry is to show.
 * @param dubboRoots Paths below which Dubbo registers the interfaces that the registry is to show.
 */
@ConfigurationPropertiesSource
public record ZooKeeperProperties(@DefaultValue("2181") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace, @DefaultValue("4s") Duration minSessionTimeout,
        @DefaultValue("40s") Duration maxSessionTimeout,
        @DefaultValue("1m") Duration containerCheckInterval,
        @DefaultValue("/services") List<String> discoveryRoots,
        @DefaultValue("/dubbo") List<String> dubboRoots) implements PortProperties {

    public ZooKeeperProperties {
        var _ = new NamespaceName(namespace);
        if (minSessionTimeout.toSeconds() < 1 || minSessionTimeout.compareTo(maxSessionTimeout) > 0
                || maxSessionTimeout.compareTo(Duration.ofHours(12)) > 0) {
            throw new IllegalArgumentException(
                    "min-session-timeout is " + minSessionTimeout + " and max-session-timeout is " + maxSessionTimeout
                            + ", expected 1s to 12h, the first not above the second");
        }
        if (containerCheckInterval.toMillis() < 100) {
            throw new IllegalArgumentException(
                    "container-check-interval is " + containerCheckInterval + ", expected at least 100ms");
        }
        discoveryRoots = List.copyOf(discoveryRoots);
        dubboRoots = List.copyOf(dubboRoots);
    }
}
