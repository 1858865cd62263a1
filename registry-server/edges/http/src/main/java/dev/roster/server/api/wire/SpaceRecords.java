package dev.roster.server.api.wire;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.SpaceUse;
import dev.roster.server.capacity.SpaceReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts reports on the space of the store to the API's records. */
public final class SpaceRecords {

    private SpaceRecords() {}

    public static ClusterSpace space(SpaceReport report) {
        return new ClusterSpace(report.bytes(), report.limit(), report.full(), report.diskFull(),
                uses(report.namespaces()), uses(report.applications()), uses(report.users()));
    }

    private static List<SpaceUse> uses(List<SpaceReport.Use> uses) {
        return uses.stream().map(use -> new SpaceUse(use.user().kind().label(), orNull(use.user().namespace()),
                orNull(use.user().name()), use.bytes(), use.historyBytes())).toList();
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
