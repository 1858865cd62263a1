package dev.roster.server.registry;

import dev.roster.server.registry.HealthIssue.Need;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a service is, as far as a list tells it.
 *
 * @param key which one
 * @param concern the worst that is to be said of it, null if it is simply well
 * @param instances how many it has
 * @param healthy how many of them take traffic
 * @param versions what they run
 * @param zones where they are
 * @param changedAt when something about it changed last, as far as what is there tells; null if nothing does
 * @param owner who answers for it, null if that was not said
 * @param words what a search looks at, in lower case
 * @param addresses what a search for instances looks at
 */
public record ServiceHealth(ServiceKey key, @Nullable HealthIssue concern, int instances, int healthy,
        Distribution versions,
        Distribution zones, @Nullable Instant changedAt, @Nullable String owner, String words,
        InstanceAddresses addresses) {

    /** Returns whether it needs somebody. */
    public Need need() {
        return concern == null ? Need.WELL : concern.kind().need();
    }

    /**
     * How instances differ in something.
     *
     * @param values how many values there are; instances that say nothing have none
     * @param most the most frequent of them, to {@value #MAX_PARTS}, first those of most instances
     */
    public record Distribution(int values, List<Part> most) {

        /** Most values that are told: a list has no room for more. */
        public static final int MAX_PARTS = 10;

        public Distribution {
            most = List.copyOf(most);
        }

        /** Returns the most frequent values; those that are as frequent are in the order of the map. */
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
