package dev.roster.api.overview;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the timeline.
 *
 * @param revision the minimum store revision that this reflects
 * @param instancesSince since when the responding member knows of deployments, instances and log levels
 * @param entries the newest first
 * @param nextCursor for older entries; null if there are none
 * @param restoredAt when a backup was last restored, which removed the changes made after that backup; null if never
 */
public record Activity(long revision, Instant instancesSince, List<ActivityEntry> entries,
        @Nullable String nextCursor, @Nullable Instant restoredAt) {

    public Activity {
        entries = List.copyOf(entries);
    }
}
