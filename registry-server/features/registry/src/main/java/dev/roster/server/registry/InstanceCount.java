package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks instance limits without counting on every registration. Each registration takes its own revision, so a range
 * has grown by at most the number of revisions since it was counted. Thread-safe; concurrent callers may count
 * redundantly.
 */
final class InstanceCount {
    /** How long a namespace's count is trusted even near the limit; a burst may overshoot meanwhile. */
    private static final Duration BELIEVED = Duration.ofSeconds(2);

    /** Maximum age of any count, because a restore adds many instances in one revision. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    /** Smaller services are counted each time. */
    private static final int LARGE = 4;
    /** One caller counts a range of this size again, while the others go by the last count. */
    private static final int SLOW_TO_COUNT = 10_000;

    private static final int MAX_REMEMBERED = 10_000;

    private final InstantSource clock;
    private final ConcurrentHashMap<KeyRange, Count> counts = new ConcurrentHashMap<>();

    InstanceCount(InstantSource clock) {
        this.clock = clock;
    }

    private record Count(Instant at, long revision, long instances) {

        boolean isYoungerThan(Duration age, Instant now) {
            return Duration.between(at, now).abs().compareTo(age) < 0;
        }

        boolean leavesRoom(ReadView view, long most, Instant now) {
            return instances + Math.max(0, view.revision().value() - revision) < most && isYoungerThan(MAX_AGE, now);
        }
    }

    /** Returns whether a service has reached the limit. */
    boolean isFull(ServiceKey service, ReadView view, int most) {
        KeyRange range = RegistryKeys.instances(service);
        Count known = counts.get(range);
        return (known == null || !known.leavesRoom(view, most, clock.instant()))
                && count(range, view, LARGE, most) >= most;
    }

    /** Returns whether a namespace had reached the limit a moment ago. Definitions count too. */
    boolean isFull(NamespaceName namespace, ReadView view, int most) {
        return isFull(RegistryKeys.all(namespace), view, most);
    }

    /** Returns whether a range had reached the limit a moment ago. */
    boolean isFull(KeyRange range, ReadView view, int most) {
        Instant now = clock.instant();
        Count known = counts.get(range);
        if (known != null && (known.isYoungerThan(BELIEVED, now) || known.leavesRoom(view, most, now))) {
            return known.instances() >= most;
        }
        if (known != null && known.instances() >= SLOW_TO_COUNT
                && !counts.replace(range, known, new Count(now, known.revision(), known.instances()))) {
            return known.instances() >= most;
        }
        return count(range, view, 1, most) >= most;
    }

    /** Returns how many more keys a range can take now; at least {@link NamespaceQuota#AMPLE_ROOM} if that many. */
    long room(KeyRange range, ReadView view, int most) {
        Count known = counts.get(range);
        return known != null && known.leavesRoom(view, most - NamespaceQuota.AMPLE_ROOM - 1L, clock.instant())
                ? NamespaceQuota.AMPLE_ROOM + 1L
                : most - count(range, view, 1, most);
    }

    /** @param least the smallest count that is cached, so that nonexistent names cannot fill the cache */
    private long count(KeyRange range, ReadView view, int least, int most) {
        long counted = view.count(range);
        if (counted >= most) {
            // Failover instances must not block the local instance that would replace them.
            counted -= FailoverInstances.count(view, range);
        }
        if (counted < least) {
            counts.remove(range);
            return counted;
        }
        if (counts.size() >= MAX_REMEMBERED) {
            counts.values().removeIf(count -> count.instances() < SLOW_TO_COUNT);
        }
        counts.put(range, new Count(clock.instant(), view.revision().value(), counted));
        return counted;
    }
}
