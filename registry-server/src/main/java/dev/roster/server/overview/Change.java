package dev.roster.server.overview;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.registry.InstanceChange;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import java.time.Instant;
/** Something that has changed in a namespace. */
public sealed interface Change {

    /** Returns when, by the clock of the member that noted it. */
    Instant at();

    /** A version of an item was made. */
    record OfItem(Instant at, ItemKey item, ReleaseEntry version) implements Change {}

    /** Something happened to a gray release. */
    record OfGrayRelease(Instant at, GrayRelease release, GrayRelease.GrayEvent event) implements Change {}

    /** A change set was published. */
    record OfChangeSet(Instant at, ChangeSet set) implements Change {}

    /** The maintenance of a host began. */
    record OfHost(Instant at, HostMaintenance maintenance) implements Change {}

    /** The same happened to some instances of a service at about the same time; {@code last} is the last of these changes. */
    record OfInstances(Instant at, InstanceChange last, int instances) implements Change {}
}
