package dev.roster.server.protocol.dns;

import dev.roster.server.registry.name.ForeignNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings of the zone.
 *
 * @param domains the zone's domains, each short enough for an address and the datacenter before it
 * @param ttl of all records, but for those of {@code serviceTtl}
 * @param serviceTtl by the name of a service, or a prefix followed by {@code *}
 * @param negativeTtl how long resolvers may cache a negative answer
 * @param onlyPassing whether instances must be up, without a warning
 * @param maxAnswers maximum instances in an answer
 */
public record ZoneRules(List<String> domains, String datacenter, Duration ttl, Map<String, Duration> serviceTtl,
        Duration negativeTtl, boolean onlyPassing, int maxAnswers) {

    public ZoneRules {
        domains = List.copyOf(domains);
        serviceTtl = serviceTtl.entrySet().stream().collect(Collectors.toUnmodifiableMap(
                entry -> ForeignNames.fold(entry.getKey()), Map.Entry::getValue, (first, _) -> first));
    }

    /** Returns the TTL for a lower-case service name: its own, else that of its longest prefix. */
    long ttlSeconds(String service) {
        Duration found = serviceTtl.get(service);
        for (int end = service.length(); found == null && end >= 0 && !serviceTtl.isEmpty(); end--) {
            found = serviceTtl.get(service.substring(0, end) + "*");
        }
        return (found == null ? ttl : found).toSeconds();
    }
}
