package dev.roster.api.overview;

import java.time.Instant;
import java.util.List;
/**
 * What has changed last in a namespace.
 *
 * @param revision the store revision that this shows at least
 * @param instancesSince since when the member that answers follows the changes of instances
 * @param changes the newest first
 */
public record RecentChanges(long revision, Instant instancesSince, List<RecentChange> changes) {
    public RecentChanges {
        changes = List.copyOf(changes);
    }
}
