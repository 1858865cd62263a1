package dev.roster.api.overview;

import dev.roster.api.config.ConfigHit;
import dev.roster.api.config.ConfigSummary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of a text search.
 *
 * @param revision the minimum store revision that this reflects
 * @param counts how many hits there are, those that are not listed included; by namespace, without those that have none
 * @param services the services with the text in their name; exact matches first, then prefix matches
 * @param instances whose id or {@code host:port} has it, by namespace, service and id
 * @param items whose name has it, ordered as services are
 * @param properties whose path or value has it, and lines of documents without properties; by namespace, item and line
 * @param searchedItems how many documents were read for this response
 * @param nextCursor leads to the properties of the documents that were not read yet, null if all were
 * @param readers the applications that read a property of this name, or one below it; by namespace and name
 */
public record SearchResult(long revision, List<HitCount> counts, List<ServiceHit> services, List<InstanceHit> instances,
        List<ConfigSummary> items, List<ConfigHit> properties, int searchedItems, @Nullable String nextCursor,
        List<ReaderHit> readers) {
    public SearchResult {
        counts = List.copyOf(counts);
        services = List.copyOf(services);
        instances = List.copyOf(instances);
        items = List.copyOf(items);
        properties = List.copyOf(properties);
        readers = readers == null ? List.of() : List.copyOf(readers);
    }
}
