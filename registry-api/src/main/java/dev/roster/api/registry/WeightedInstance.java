package dev.roster.api.registry;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance with its share of the traffic.
 *
 * @param id unique within the service
 * @param host IP address or DNS name
 * @param port main TCP port
 * @param secure whether consumers use TLS on the main port
 * @param ports further ports by name, possibly none
 * @param status the effective status
 * @param zone failure domain, null if none was given
 * @param weight relative share of the traffic; 0 means none as long as another has some
 * @param slowStart whether it has become healthy so recently that it has not reached its full weight yet
 */
public record WeightedInstance(String id, String host, int port, boolean secure, Map<String, Integer> ports,
        InstanceStatus status, @Nullable String zone, double weight, boolean slowStart) {
    public WeightedInstance {
        ports = ports == null ? Map.of() : Map.copyOf(ports);
    }
}
