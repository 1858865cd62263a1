package dev.roster.server.rollout.canary;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the remembered versions that have had no instance for some time, so that a later deployment may use their names
 * again. A new leader starts counting anew. Used by one thread.
 */
final class RetiredVersions {

    /** Short, so that going back to the old version by a deployment works. It outlasts the restart of an instance. */
    private static final Duration REPLACED = Duration.ofMinutes(1);

    /** Twice the longest pause of a pod that Kubernetes keeps restarting. */
    private static final Duration OTHERS = Duration.ofMinutes(10);

    /** A look reads all instances of the service. */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

    private final Map<ServiceKey, Look> looks = new HashMap<>();

    private record Look(Instant at, Map<String, Instant> absentSince) {}

    @SuppressWarnings("MixedMutabilityReturnType")
    Set<String> of(ReadView view, ServiceKey service, Instant now) {
        Look last = looks.get(service);
        if (last != null && now.isBefore(last.at.plus(BETWEEN_LOOKS))) {
            return Set.of();
        }
        // After a gap, in which another member has led, the instances may have been back.
        Map<String, Instant> before = last == null || now.isAfter(last.at.plus(REPLACED)) ? Map.of() : last.absentSince;
        List<VersionHistory.Entry> entries = VersionHistory.of(view, service).entries();
        Set<String> registered = entries.isEmpty() ? Set.of() : VersionHistory.registered(view, service);
        String planned = CanaryState.find(view, service).map(CanaryState::version).orElse(null);
        Map<String, Instant> absentSince = new HashMap<>();
        Set<String> retired = new HashSet<>();
        for (VersionHistory.Entry one : entries) {
            if (!registered.contains(one.version()) && !one.version().equals(planned)) {
                Instant since = before.getOrDefault(one.version(), now);
                absentSince.put(one.version(), since);
                if (!now.isBefore(since.plus(one.standing() == VersionHistory.Standing.REPLACED ? REPLACED : OTHERS))) {
                    retired.add(one.version());
                }
            }
        }
        looks.put(service, new Look(now, absentSince));
        return retired;
    }

    void retain(Set<ServiceKey> services) {
        looks.keySet().retainAll(services);
    }
}
