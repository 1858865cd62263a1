package dev.roster.console.changes;

import dev.roster.api.config.AdoptedVersion;
import dev.roster.api.config.ConfigAdoption;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.ItemClient;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The clients that have one version of an item.
 *
 * @param names some that run with it
 * @param failing some that could not apply it
 */
record Cohort(AdoptedVersion counts, List<ItemClient> names, List<ItemClient> failing) {
    private static final int MAX_NAMES = 6;
    private static final int MAX_FAILING = 3;

    /** The newest version first. Both versions of the release are there, even if nobody has them. */
    static List<Cohort> of(GrayRelease release, ConfigAdoption adoption, List<ItemClient> clients) {
        Map<Long, AdoptedVersion> versions = new TreeMap<>(Comparator.reverseOrder());
        versions.put(release.baseVersion(), new AdoptedVersion(release.baseVersion(), 0, 0, 0, 0));
        adoption.versions().forEach(each -> versions.put(each.version(), each));
        versions.put(release.version(), release.adoption());
        return versions.values().stream().map(counts -> new Cohort(counts,
                clients.stream().filter(client -> client.appliedVersion() == counts.version()).limit(MAX_NAMES)
                        .toList(),
                clients.stream()
                        .filter(client -> client.fetchedVersion() == counts.version() && !client.errors().isEmpty())
                        .limit(MAX_FAILING).toList()))
                .toList();
    }

    public int unnamed() {
        return Math.max(0, counts.clients() - names.size());
    }
}
