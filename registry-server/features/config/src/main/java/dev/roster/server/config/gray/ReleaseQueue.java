package dev.roster.server.config.gray;

import dev.roster.server.config.delivery.DeliveryReports;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets the changes of a default plan take turns in each application. Side by side, one would be blamed for the other's errors,
 * and both could pass without ever having run together. For one round of the driver.
 */
final class ReleaseQueue {
    /** A release that is held for longer gives up its turn, since it may wait for days. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final DeliveryReports reports;
    private final Set<String> busy = new HashSet<>();

    ReleaseQueue(List<GrayRelease> all, GrayReleases releases, DeliveryReports reports, Instant now) {
        this.reports = reports;
        if (all.stream().anyMatch(GrayRelease::isQueued)) {
            busy.addAll(applications(all.stream().filter(one -> releases.isByDefaultPlan(one) && !one.isQueued()
                    && one.status() == GrayRelease.Status.RUNNING
                    && now.isBefore(releases.bakingSince(one).plus(one.bake()).plus(PATIENCE)))
                    .toList()));
        }
    }

    /** Returns whether a group may go on. Ask for the oldest first. */
    boolean admits(List<GrayRelease> group) {
        GrayRelease first = group.getFirst();
        if (!first.isQueued() || first.status() == GrayRelease.Status.PAUSED) {
            return !first.isQueued();
        }
        Set<String> needed = applications(group);
        boolean free = Collections.disjoint(busy, needed);
        busy.addAll(needed);
        return free;
    }

    private Set<String> applications(List<GrayRelease> releases) {
        return releases.stream().flatMap(release -> reports.subscribers(release.item()).serving().stream()
                .map(client -> release.item().namespace() + "/" + client.application())).collect(Collectors.toSet());
    }
}
