package dev.roster.api.overview;

import java.time.Instant;
import java.util.List;
/**
 * What has changed last in a namespace.
 *
 * @param revision the minimum store revision that this reflects
 * @param instancesSince since when the responding member has tracked the changes of instances
 * @param changes the newest first
 */
public record RecentChanges(long revision, Instant instancesSince, List<RecentChange> changes) {
    public RecentChanges {
        changes = List.copyOf(changes);
    }
}
