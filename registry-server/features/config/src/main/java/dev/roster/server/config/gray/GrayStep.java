package dev.roster.server.config.gray;

import dev.roster.server.argument.AddressRange;
import dev.roster.server.argument.InvalidArgumentException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One step of a gray release: the clients that it adds, and its bake time. A client is added if it is listed in
 * {@code instances} or matches all other criteria.
 *
 * @param instances ids of instances, at most {@value #MAX_INSTANCES}
 * @param addresses IP addresses and ranges of them, at most {@value #MAX_ADDRESSES}; empty for any address
 * @param labels labels that a client must have, each with this value; empty for any
 * @param percentage percentage of the matching clients, 0 to 100; null means all, or none if the step has neither
 *     addresses nor labels
 * @param bake how long until the next step, 5 s to 30 days
 */
public record GrayStep(Set<String> instances, List<String> addresses, Map<String, String> labels,
        @Nullable Integer percentage, Duration bake) {

    /** Limit (Configuration): Instances named by a gray release's step. */
    public static final int MAX_INSTANCES = 100;

    /** Limit (Configuration): Address ranges of a gray release's step. */
    public static final int MAX_ADDRESSES = 50;

    /**
     * Limit (Configuration): Shortest bake time.
     *
     * <p>Reports lag by a few seconds, so a shorter bake time would prove nothing.
     */
    public static final Duration MIN_BAKE = Duration.ofSeconds(5);

    /** Limit (Configuration): Longest bake time. */
    public static final Duration MAX_BAKE = Duration.ofDays(30);

    private static final int ALL = 100;

    /** Rejects values out of range, and a step that selects no client, with {@link InvalidArgumentException}. */
    public GrayStep {
        if (instances.size() > MAX_INSTANCES) {
            throw new InvalidArgumentException("instances", instances.size() + " instances",
                    "at most " + MAX_INSTANCES);
        }
        instances.forEach(instance -> GrayClient.checkInstance("instances", instance));
        if (addresses.size() > MAX_ADDRESSES) {
            throw new InvalidArgumentException("addresses", addresses.size() + " addresses",
                    "at most " + MAX_ADDRESSES);
        }
        addresses.forEach(GrayStep::range);
        GrayClient.checkLabels(labels);
        if (percentage != null && (percentage < 0 || percentage > ALL)) {
            throw new InvalidArgumentException("percentage", percentage, "0 to 100");
        }
        if (bake.compareTo(MIN_BAKE) < 0 || bake.compareTo(MAX_BAKE) > 0) {
            throw new InvalidArgumentException("bake", bake, "PT5S to P30D");
        }
        boolean somebody = percentage == null ? !addresses.isEmpty() || !labels.isEmpty() : percentage > 0;
        if (instances.isEmpty() && !somebody) {
            throw new InvalidArgumentException("percentage", percentage,
                    "1 to 100, or instances, addresses or labels");
        }
        instances = Set.copyOf(instances);
        addresses = List.copyOf(addresses);
        labels = Map.copyOf(labels);
    }

    private static AddressRange range(String text) {
        try {
            return AddressRange.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentException("addresses", text, "IP addresses or ranges of them, such as 10.0.0.0/8");
        }
    }

    /**
     * Returns whether the step adds a client.
     *
     * @param salt makes each gray release select a different set of instances for a percentage
     */
    boolean adds(GrayClient client, String salt) {
        if (client.isAmong(instances)) {
            return true;
        }
        String instance = client.instance();
        return share() > 0
                && (addresses.isEmpty() || client.isIn(addresses.stream().map(GrayStep::range).toList()))
                && client.labels().entrySet().containsAll(labels.entrySet())
                && (share() == ALL || (instance != null && Bucket.of(salt, instance) < share()));
    }

    /** Returns whether it takes a percentage of all clients, which an {@link Audience} then chooses. */
    boolean isShareOfAll() {
        return share() > 0 && addresses.isEmpty() && labels.isEmpty();
    }

    /** Returns it with twice the percentage of the clients that match, whose labels and addresses no report has. */
    GrayStep doubled() {
        return share() == 0 || share() == ALL
                ? this
                : new GrayStep(instances, addresses, labels, Math.min(ALL, 2 * share()), bake);
    }

    int share() {
        if (percentage != null) {
            return percentage;
        }
        return addresses.isEmpty() && labels.isEmpty() ? 0 : ALL;
    }

    /**
     * Hashes an instance to one of 100 buckets. Implemented here because all members of all versions must agree on it.
     * A higher percentage only adds buckets, so selected instances stay selected.
     */
    static final class Bucket {

        private static final int BUCKETS = 100;

        /** Offset basis and prime of FNV-1a with 64 bits (RFC 9923). */
        private static final long FNV_OFFSET = 0xcbf29ce484222325L;
        private static final long FNV_PRIME = 0x100000001b3L;

        private Bucket() {}

        /** Returns 0 to 99. */
        static int of(String salt, String instance) {
            String text = salt + '#' + instance;
            long hash = FNV_OFFSET;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * FNV_PRIME;
            }
            // FNV's last characters barely affect the upper bits, so mix as SplittableRandom does.
            hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
            hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
            return (int) Long.remainderUnsigned(hash ^ (hash >>> 31), BUCKETS);
        }
    }
}
