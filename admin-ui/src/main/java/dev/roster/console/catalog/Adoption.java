package dev.roster.console.catalog;

import dev.roster.api.config.AdoptedVersion;
import dev.roster.api.config.ConfigAdoption;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.ItemClient;
import dev.roster.console.delivery.StateCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The clients of an item by version and state.
 *
 * @param clients how many follow the item
 * @param loaded those that use the current version, or that of the gray release, without errors
 * @param failed how many report errors
 * @param example one of these, null if none is named
 * @param groups by the version that they run: those with errors first, then the oldest
 */
record Adoption(int clients, StateCounts loaded, int failed, @Nullable ItemClient example, List<Group> groups) {
    /** Most clients that a group names with errors, and most without. The page of clients has the rest. */
    private static final int MAX_NAMED = 5;

    /** What a version is to its item. Its text is {@code config.standing.<name>}. */
    enum VersionState {
        CURRENT, GRAY, BEHIND, WITHDRAWN;

        static VersionState of(long version, long current, @Nullable GrayRelease gray) {
            if (version <= current) {
                return version == current ? CURRENT : BEHIND;
            }
            return gray != null && gray.version() == version ? GRAY : WITHDRAWN;
        }

        /** Class of its tag and of its share. */
        public String style() {
            return switch (this) {
                case CURRENT -> "ok";
                case GRAY -> "new leader";
                case BEHIND, WITHDRAWN -> "warm";
            };
        }
    }

    /**
     * The clients that run one version.
     *
     * @param version 0 for none
     * @param failing some of those with errors
     * @param others some of those without
     * @param states of those without errors; none unless the version is live
     * @param reportedAt the latest news from any, null if none is named
     */
    record Group(long version, VersionState standing, int clients, List<ItemClient> failing, List<ItemClient> others,
            StateCounts states, @Nullable Instant reportedAt) {
        public int unnamed() {
            return clients - failing.size() - others.size();
        }
    }

    /** Takes the numbers from {@code counts}, since not every client of a cluster is named. */
    static Adoption of(ConfigAdoption counts, List<ItemClient> named, @Nullable GrayRelease gray) {
        List<Group> groups = new ArrayList<>();
        StateCounts loaded = StateCounts.NONE;
        for (AdoptedVersion version : counts.versions()) {
            VersionState standing = VersionState.of(version.version(), counts.version(), gray);
            List<ItemClient> running = named.stream().filter(client -> client.appliedVersion() == version.version())
                    .toList();
            StateCounts states = standing == VersionState.CURRENT || standing == VersionState.GRAY
                    ? StateCounts.of(version)
                    : StateCounts.NONE;
            loaded = loaded.plus(states);
            if (version.clients() > 0) {
                groups.add(group(version, standing, running, states));
            }
        }
        groups.sort(Comparator.comparing((Group group) -> group.failing().isEmpty()).thenComparingLong(Group::version));
        return new Adoption(counts.clients(), loaded, counts.versions().stream().mapToInt(AdoptedVersion::failed).sum(),
                named.stream().filter(Adoption::fails).findFirst().orElse(null), groups);
    }

    /** How many have neither loaded a live version nor report errors. */
    public int waiting() {
        return clients - loaded.total() - failed;
    }

    private static Group group(AdoptedVersion version, VersionState standing, List<ItemClient> running,
            StateCounts states) {
        return new Group(version.version(), standing, version.clients(),
                running.stream().filter(Adoption::fails).limit(MAX_NAMED).toList(),
                running.stream().filter(client -> !fails(client)).limit(MAX_NAMED).toList(), states,
                running.stream().map(ItemClient::reportedAt).max(Comparator.naturalOrder()).orElse(null));
    }

    private static boolean fails(ItemClient client) {
        return !client.errors().isEmpty();
    }
}
