package dev.roster.api.overview;

import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.GrayEvent;
import dev.roster.api.registry.HostMaintenance;
import dev.roster.api.registry.InstanceChange;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
/**
 * A recent change. Of the last five components, only the one for its kind is set.
 *
 * @param at when
 * @param kind what has changed
 * @param name the item, the title of the change set, the host or the service
 * @param number the version, the id of the change set, or how many instances changed alike within a minute; 0 for a host
 * @param version the version that was made of an item
 * @param grayEvent what happened to a gray release
 * @param changeSet the change set that was published
 * @param maintenance the maintenance that began
 * @param instance the last of the changes of instances
 */
public record RecentChange(Instant at, Kind kind, String name, long number, @Nullable ConfigVersion version,
        @Nullable GrayEvent grayEvent, @Nullable ChangeSetSummary changeSet, @Nullable HostMaintenance maintenance,
        @Nullable InstanceChange instance) {
    /** What has changed; on the wire in lower case. */
    public enum Kind {
        VERSION, GRAY_RELEASE, CHANGE_SET, MAINTENANCE, INSTANCES
    }
}
