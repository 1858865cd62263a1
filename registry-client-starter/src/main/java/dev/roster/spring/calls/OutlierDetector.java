package dev.roster.spring.calls;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Ejects instances whose calls keep failing, for this caller only. After an ejection, one more failure ejects the
 * instance again and one success clears its record. Thread-safe; for the starter's own use.
 */
public final class OutlierDetector {
    private static final int MAX_BACKOFF = 10;
    private static final Logger LOG = LoggerFactory.getLogger(OutlierDetector.class);

    private final RosterCallsProperties properties;
    private final Function<String, Set<String>> callableIds;
    private final LongSupplier nanoTime;

    /** The instances whose last call failed, by service and id. */
    private final Map<String, Map<String, Streak>> services = new ConcurrentHashMap<>();

    private record Streak(long failures, int ejections, long until) {

        boolean isEjected(long now) {
            return ejections > 0 && until - now > 0;
        }
    }

    OutlierDetector(RosterCallsProperties properties, Function<String, Set<String>> callableIds,
            LongSupplier nanoTime) {
        this.properties = properties;
        this.callableIds = callableIds;
        this.nanoTime = nanoTime;
    }

    /** Returns the candidates that are not ejected; the same list if that is all or none of them. */
    public List<ServiceInstance> available(List<ServiceInstance> candidates) {
        List<ServiceInstance> left = notEjected(candidates);
        return left.isEmpty() ? candidates : left;
    }

    /** Returns the candidates that are not ejected; the same list if that is all of them. */
    public List<ServiceInstance> notEjected(List<ServiceInstance> candidates) {
        Map<String, Streak> streaks = services.isEmpty() || candidates.isEmpty()
                ? null
                : services.get(String.valueOf(candidates.get(0).getServiceId()));
        if (streaks == null) {
            return candidates;
        }
        long now = nanoTime.getAsLong();
        List<ServiceInstance> left = candidates.stream().filter(instance -> {
            Streak streak = streaks.get(String.valueOf(instance.getInstanceId()));
            return streak == null || !streak.isEjected(now);
        }).toList();
        return left.size() == candidates.size() ? candidates : left;
    }

    void record(CallTarget target, boolean failed) {
        if (failed && properties.ejectionFailures() > 0) {
            recordFailure(target);
        } else {
            Map<String, Streak> streaks = services.get(target.service());
            Streak streak = streaks == null ? null : streaks.get(target.id());
            if (streaks != null && streak != null && !streak.isEjected(nanoTime.getAsLong())) {
                streaks.remove(target.id(), streak);
            }
        }
    }

    private synchronized void recordFailure(CallTarget target) {
        long now = nanoTime.getAsLong();
        Map<String, Streak> streaks = services.computeIfAbsent(target.service(), name -> new ConcurrentHashMap<>());
        Streak streak = streaks.merge(target.id(), new Streak(1, 0, now),
                (before, one) -> new Streak(before.failures() + 1, before.ejections(), before.until()));
        if (streak.failures() >= properties.ejectionFailures() && !streak.isEjected(now)
                && ejected(streaks, now).size() < limit(callableIds.apply(target.service()).size())) {
            int ejections = Math.min(streak.ejections() + 1, MAX_BACKOFF);
            Duration time = properties.ejectionTime().multipliedBy(ejections);
            streaks.put(target.id(), new Streak(streak.failures(), ejections, now + time.toNanos()));
            LOG.warn("Instance {} of {} is ejected for {} s after {} consecutive failed calls", target.id(),
                    target.service(), time.toSeconds(), streak.failures());
        }
    }

    /** Forgets instances that are gone, and keeps to the limit when a service has shrunk. */
    synchronized void prune() {
        services.forEach((service, streaks) -> {
            Set<String> ids = callableIds.apply(service);
            streaks.keySet().retainAll(ids);
            ejected(streaks, nanoTime.getAsLong()).stream().skip(limit(ids.size())).forEach(streaks::remove);
        });
        services.values().removeIf(Map::isEmpty);
    }

    private int limit(int instances) {
        return instances < 2
                ? 0
                : Math.min(instances - 1, Math.max(1, instances * properties.maxEjectionPercent() / 100));
    }

    private static List<String> ejected(Map<String, Streak> streaks, long now) {
        return streaks.entrySet().stream().filter(one -> one.getValue().isEjected(now)).map(Map.Entry::getKey).toList();
    }
}
