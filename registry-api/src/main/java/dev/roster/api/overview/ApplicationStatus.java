package dev.roster.api.overview;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application in one namespace, as far as the caller may read it.
 *
 * @param name that of its service and its configuration
 * @param originalName its name in another protocol, null unless it differs
 * @param namespace the namespace
 * @param health {@code failing} requests, instances that are {@code down}, another finding ({@code warning}), {@code up}
 *     without findings, or {@code none} without an instance that takes traffic
 * @param instances how many are registered
 * @param healthyInstances how many of them take traffic
 * @param versions of their code, the most frequent first
 * @param errorPercent the share of its latest requests that have failed; null if none were reported
 * @param pendingChanges its change sets that wait, and its rollouts that run
 * @param items the first of its own items
 */
public record ApplicationStatus(String name, @Nullable String originalName, String namespace, String health,
        int instances,
        int healthyInstances, List<String> versions, @Nullable Double errorPercent, int pendingChanges,
        List<String> items) {

    public ApplicationStatus {
        versions = List.copyOf(versions);
        items = List.copyOf(items);
    }
}
