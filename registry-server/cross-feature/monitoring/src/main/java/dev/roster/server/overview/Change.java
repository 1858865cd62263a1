package dev.roster.server.overview;

import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.api.overview.RolloutEvent;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.health.InstanceChange;
import java.time.Instant;
import java.util.List;

/** Something that has changed in a namespace. */
public sealed interface Change {

    /** Returns the time of the change, by the recording member's clock. */
    Instant at();

    /** A version of an item was created. */
    record OfItem(Instant at, ItemKey item, ReleaseEntry version) implements Change {}

    /** Something happened to a gray release. */
    record OfGrayRelease(Instant at, GrayRelease release, GrayRelease.GrayEvent event) implements Change {}

    /** References of an item got new values from their secret store. */
    record OfRotation(Instant at, ItemKey item, List<String> references) implements Change {}

    /** A change set was published. */
    record OfChangeSet(Instant at, ChangeSet set) implements Change {}

    /** A canary began a step, or ended. */
    record OfCanary(Instant at, RolloutEvent canary) implements Change {}

    /** A temporary log level was set. */
    record OfLogLevel(Instant at, TemporaryLogLevel level) implements Change {}

    /** The maintenance of a host began. */
    record OfHost(Instant at, HostMaintenance maintenance) implements Change {}

    /** Similar changes to instances of a service at about the same time; {@code last} is the latest of them. */
    record OfInstances(Instant at, InstanceChange last, int instances) implements Change {}
}
