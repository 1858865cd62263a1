package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The adoption of an item's current version, as reported by applications to any member.
 *
 * @param namespace namespace of the item
 * @param name name of the item
 * @param version its current version
 * @param clients how many applications watch the item
 * @param fetched how many of them have fetched the current version
 * @param applied how many use it without errors, do not wait for a restart, and override no property that it changed
 * @param failed how many have fetched it and report errors
 * @param versions the adoption of each version that one of them uses or has fetched, the newest version first
 * @param pending those that have not applied it, at most 100: by state, the most urgent first, then by id
 * @param states the states of those that use it without errors
 */
public record ConfigAdoption(String namespace, String name, long version, int clients, int fetched, int applied,
        int failed, List<AdoptedVersion> versions, List<PendingClient> pending, @Nullable ClientStates states) {
    public ConfigAdoption {
        versions = List.copyOf(versions);
        pending = List.copyOf(pending);
    }
}
