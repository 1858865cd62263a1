package dev.roster.server.registry.health;

import dev.roster.server.registry.health.HealthIssue.Need;
import dev.roster.server.registry.name.ServiceKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The health summary of a service, for lists.
 *
 * @param key which one
 * @param concern its worst issue, null if it has none
 * @param instances how many it has
 * @param healthy how many of them take traffic
 * @param versions what they run
 * @param zones where they are
 * @param changedAt the latest timestamp in its current state; null if there is none
 * @param owner its owner, or null
 * @param words the text that a service search matches, in lower case
 * @param addresses the text that an instance search matches
 * @param originalName see {@link dev.roster.server.registry.OriginalNames}
 */
public record ServiceHealth(ServiceKey key, @Nullable HealthIssue concern, int instances, int healthy,
        Distribution versions,
        Distribution zones, @Nullable Instant changedAt, @Nullable String owner, String words,
        InstanceAddresses addresses, @Nullable String originalName) {

    /** Returns whether it needs attention. */
    public Need need() {
        return concern == null ? Need.WELL : concern.kind().need();
    }

    /** Returns whether instances are down or missing, as opposed to a warning. */
    public boolean isDown() {
        return concern != null && concern.kind().compareTo(HealthIssue.Kind.DOWN) <= 0;
    }

    /** Returns the health of this service, which has no instance, while others call it. */
    ServiceHealth calledBy(List<String> callers) {
        return with(concern != null && concern.kind() == HealthIssue.Kind.LOST
                ? new HealthIssue(HealthIssue.Kind.LOST, 0, 0, null, "", null, concern.since(), List.of(), callers,
                        concern.crashed())
                : new HealthIssue(HealthIssue.Kind.MISSING, 0, 0, null, "", null, null, List.of(), callers, false));
    }

    /** Returns its health in view of the instances that have left, which the registry no longer has. */
    ServiceHealth after(InstanceHistory.Loss loss) {
        if (concern != null && concern.kind() == HealthIssue.Kind.LOST) {
            return with(new HealthIssue(HealthIssue.Kind.LOST, 0, 0, null, "", null, loss.last().at(), List.of(),
                    List.of(), loss.last().isCrash()));
        }
        int missing = loss.unreplaced().size();
        return missing == 0 || need() == Need.ATTENTION
                ? this
                : with(new HealthIssue(HealthIssue.Kind.WARNING, missing, instances + missing, null, "", null,
                        loss.unreplaced().getFirst(), List.of(), List.of(), true));
    }

    private ServiceHealth with(HealthIssue issue) {
        return new ServiceHealth(key, issue, instances, healthy, versions, zones, changedAt, owner, words, addresses,
                originalName);
    }

    /**
     * The distribution of an attribute over instances.
     *
     * @param values number of distinct values; instances without one are ignored
     * @param most the most frequent values in descending order, up to {@value #MAX_PARTS}
     */
    public record Distribution(int values, List<Part> most) {

        /** Maximum number of values reported; a list has no room for more. */
        public static final int MAX_PARTS = 10;

        public Distribution {
            most = List.copyOf(most);
        }

        /** Returns the most frequent values; ties keep the order of the map. */
        public static Distribution of(Map<String, Integer> counts) {
            return new Distribution(counts.size(), counts.entrySet().stream()
                    .sorted(Map.Entry.<String, Integer>comparingByValue().reversed()).limit(MAX_PARTS)
                    .map(entry -> new Part(entry.getKey(), entry.getValue())).toList());
        }

        /**
         * A value.
         *
         * @param value the value
         * @param instances how many have it
         */
        public record Part(String value, int instances) {}
    }
}
