package dev.roster.system.registry;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceInstances;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * When and why live instances were not offered. One that returns with its old registration was suspected, and one that
 * had to register again counts as expired. Thread-safe.
 */
final class Absences {
    private final Map<String, Map<String, Instant>> offered = new HashMap<>();
    private final Map<String, Left> absent = new HashMap<>();
    private final NavigableMap<Instant, String> faults = new TreeMap<>(Map.of(Instant.now(), "the start"));
    private final List<Absence> ended = new ArrayList<>();

    enum Cause {
        SUSPECTED, EXPIRED, EMPTY
    }

    private record Left(Instant at, Instant registeredAt) {}

    private record Absence(String name, Cause cause, Instant from, Instant to) {}

    synchronized void see(String service, ServiceInstances state) {
        Instant now = Instant.now();
        Map<String, Instant> present = state.instances().stream().filter(one -> one.status().isHealthy())
                .collect(Collectors.toMap(one -> service + "/" + one.id(), Instance::registeredAt));
        offered.getOrDefault(service, present).forEach((name, registeredAt) -> {
            if (!present.containsKey(name)) {
                absent.put(name, new Left(now, registeredAt));
            }
        });
        present.forEach((name, registeredAt) -> {
            if (absent.remove(name) instanceof Left left) {
                ended.add(new Absence(name, left.registeredAt.equals(registeredAt) ? Cause.SUSPECTED : Cause.EXPIRED,
                        left.at, now));
            }
        });
        offered.put(service, present);
        if (present.isEmpty()) {
            ended.add(new Absence(service, Cause.EMPTY, now, now));
        }
    }

    /** Records a fault that has just ended. */
    synchronized void fault(Object name, Instant began) {
        faults.put(began, "%s, which took %d ms".formatted(name, Duration.between(began, Instant.now()).toMillis()));
        System.out.println(faults.get(began));
    }

    synchronized int offered() {
        return offered.values().stream().mapToInt(Map::size).sum();
    }

    /** Describes the absences with these causes, each with the last fault before it. */
    synchronized List<String> of(Cause... causes) {
        return ended.stream().filter(one -> List.of(causes).contains(one.cause)).map(one -> {
            var fault = faults.floorEntry(one.from);
            return "%s %s%s, %d ms after the beginning of %s".formatted(one.name, one.cause,
                    one.cause == Cause.EMPTY ? "" : " for " + Duration.between(one.from, one.to).toMillis() + " ms",
                    Duration.between(fault.getKey(), one.from).toMillis(), fault.getValue());
        }).toList();
    }
}
