package dev.roster.api.federation;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The data that callers need of a healthy instance, with operator overrides applied.
 *
 * @param host IP address or DNS name
 * @param port main TCP port
 * @param secure whether consumers use TLS on the main port
 * @param ports further ports by name
 * @param warning whether its status is {@code warning} rather than {@code up}
 * @param zone failure domain, null if there is none
 * @param cluster group of instances within the service, null if there is none
 * @param version its application version, null if not reported
 * @param tags free-form labels
 * @param weight relative share of the traffic
 * @param metadata free-form key-value pairs
 * @param allTags the tags that the client of another registry sent, null if they equal {@code tags}
 * @param longMetadata the entries that do not fit {@code metadata}, null if there are none
 */
public record InstanceOffer(String host, int port, boolean secure, Map<String, Integer> ports, boolean warning,
        @Nullable String zone, @Nullable String cluster, @Nullable String version, List<String> tags, double weight,
        Map<String, String> metadata, @Nullable List<String> allTags, @Nullable Map<String, String> longMetadata) {
    public InstanceOffer {
        ports = Map.copyOf(ports);
        tags = List.copyOf(tags);
        metadata = Map.copyOf(metadata);
        allTags = allTags == null ? null : List.copyOf(allTags);
        longMetadata = longMetadata == null ? null : Map.copyOf(longMetadata);
    }
}
