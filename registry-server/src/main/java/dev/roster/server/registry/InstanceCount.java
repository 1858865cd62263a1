package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells whether a service or a namespace is full, without reading all its instances for each new one. A registration takes a revision
 * of its own, so a range has grown at most by as many instances as revisions have passed since it was counted. Thread-safe; some of
 * many who ask at the same time may count, too.
 */
final class InstanceCount {
    /** So long the number of a namespace is believed even near its limit, which a flood of registrations may pass meanwhile. */
    private static final Duration BELIEVED = Duration.ofSeconds(2);

    /** A restore brings many instances at one revision, so no number is relied on for longer. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    /** Smaller services are counted each time. */
    private static final int LARGE = 32;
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

    /** Tells whether a service has so many instances. */
    boolean isFull(ServiceKey service, ReadView view, int most) {
        KeyRange range = RegistryKeys.instances(service);
        Count known = counts.get(range);
        return (known == null || !known.leavesRoom(view, most, clock.instant()))
                && count(range, view, LARGE, most) >= most;
    }

    /** Tells whether a namespace had so many instances a moment ago, definitions included. */
    boolean isFull(NamespaceName namespace, ReadView view, int most) {
        KeyRange range = RegistryKeys.all(namespace);
        Instant now = clock.instant();
        Count known = counts.get(range);
        if (known != null && (known.isYoungerThan(BELIEVED, now) || known.leavesRoom(view, most, now))) {
            return known.instances() >= most;
        }
        return count(range, view, 1, most) >= most;
    }

    /** @param least the smallest number that is remembered: whoever asks for many names that do not exist fills nothing */
    private long count(KeyRange range, ReadView view, int least, int most) {
        long counted = view.count(range);
        if (counted >= most) {
            // Stand-ins must not keep out the instance that would replace them.
            counted -= FailoverInstances.count(view, range);
        }
        if (counted < least) {
            counts.remove(range);
            return counted;
        }
        if (counts.size() >= MAX_REMEMBERED) {
            counts.clear();
        }
        counts.put(range, new Count(clock.instant(), view.revision().value(), counted));
        return counted;
    }
}
