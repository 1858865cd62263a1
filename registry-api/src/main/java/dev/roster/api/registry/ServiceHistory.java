package dev.roster.api.registry;

import java.time.Instant;
import java.util.List;
/**
 * What happened to the instances of a service, as far as one member remembers.
 *
 * @param namespace its namespace
 * @param name its name
 * @param since no change after this time is missing
 * @param changes the newest first, at most 100
 */
public record ServiceHistory(String namespace, String name, Instant since, List<InstanceChange> changes) {
    public ServiceHistory {
        changes = List.copyOf(changes);
    }
}
