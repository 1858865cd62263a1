package dev.roster.server.notification;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.capacity.SpaceReport;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reports that space is short, once each time. An event belongs to the largest namespace and names no
 * other, since receivers may be restricted to it. Not thread-safe.
 */
final class SpaceEvents {
    private static final int NAMED_USERS = 3;

    private final Supplier<Optional<SpaceReport>> warning;
    private final Set<Level> reported = EnumSet.noneOf(Level.class);

    private enum Level {
        FILLING, FULL, DISK_FULL
    }

    SpaceEvents(Supplier<Optional<SpaceReport>> warning) {
        this.warning = warning;
    }

    Optional<Event> due(Instant now) {
        SpaceReport report = warning.get().orElse(null);
        if (report == null) {
            reported.clear();
            return Optional.empty();
        }
        Level level = report.diskFull() ? Level.DISK_FULL : report.full() ? Level.FULL : Level.FILLING;
        if (level == Level.FILLING) {
            reported.retainAll(Set.of(level));
        }
        boolean isNews = reported.add(level);
        reported.add(Level.FILLING);
        return isNews ? Optional.of(event(report, level, now)) : Optional.empty();
    }

    private static Event event(SpaceReport report, Level level, Instant now) {
        Optional<SpaceReport.Use> largest = report.namespaces().stream().findFirst();
        List<String> users = report.usersOfLargestNamespace().limit(NAMED_USERS).map(report::describe).toList();
        String text = switch (level) {
            case FILLING -> "The store is " + report.percent(report.bytes()) + " % full.";
            case FULL -> "The store is full, and rejects data that keeps growing.";
            case DISK_FULL -> "The disk of the leader is nearly full, so data that keeps growing is rejected.";
        } + largest.map(use -> " The largest user is " + report.describe(use)
                + (users.isEmpty() ? "" : ", with " + String.join(", ", users)) + ".").orElse("");
        return new Event(level == Level.FILLING ? EventType.STORE_FILLING : EventType.STORE_FULL,
                largest.map(use -> new NamespaceName(use.user().namespace())).orElse(NamespaceName.DEFAULT),
                level.name(),
                report.revision(), now, text, "/cluster/space",
                Map.of("bytes", report.bytes(), "maxBytes", report.limit(), "diskFull", report.diskFull(), "users",
                        users));
    }
}
