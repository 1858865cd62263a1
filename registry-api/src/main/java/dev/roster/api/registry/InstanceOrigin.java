package dev.roster.api.registry;

import java.util.List;
import java.util.Map;

/**
 * The original data of an instance, as another registry's client sent it.
 *
 * @param protocol by which it registered, such as {@code eureka} or {@code consul}
 * @param service name of the service
 * @param id id of the instance
 * @param host its host
 * @param port its port, 0 if it has none
 * @param tags all its tags, in the client's order
 * @param metadata the entries that do not fit the metadata of an instance
 * @param details what else the protocol keeps; for display only, since the names may change
 */
public record InstanceOrigin(String protocol, String service, String id, String host, int port, List<String> tags,
        Map<String, String> metadata, Map<String, String> details) {
    public InstanceOrigin {
        tags = tags == null ? List.of() : List.copyOf(tags);
        metadata = metadata == null ? Map.of() : Map.copyOf(metadata);
        details = details == null ? Map.of() : Map.copyOf(details);
    }
}
