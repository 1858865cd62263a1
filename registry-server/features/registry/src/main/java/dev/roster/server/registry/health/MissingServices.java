package dev.roster.server.registry.health;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The services whose callers have recently found no instance, in the memory of this member. Bounded and thread-safe. */
public final class MissingServices {
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    /** Limit (Service discovery): Dependencies without an instance that a member keeps; a tenth of that for one namespace. */
    static final int MAX_DEPENDENCIES = 10_000;

    private final InstantSource clock;
    private final Map<NamespaceName, Map<Dependency, Instant>> lastCalls = new HashMap<>();
    private int size;

    /** A service, and a service of the same namespace that calls it. */
    public record Dependency(ServiceKey service, ServiceName caller) {}

    public MissingServices(InstantSource clock) {
        this.clock = clock;
    }

    /** Records a call that has just found no instance. Returns false if there is no room for it. */
    public synchronized boolean add(Dependency dependency) {
        NamespaceName namespace = dependency.service().namespace();
        Map<Dependency, Instant> known = lastCalls.getOrDefault(namespace, Map.of());
        if (!known.containsKey(dependency)) {
            if (size >= MAX_DEPENDENCIES || known.size() >= MAX_DEPENDENCIES / 10) {
                return false;
            }
            size++;
        }
        lastCalls.computeIfAbsent(namespace, _ -> new HashMap<>()).put(dependency, clock.instant());
        return true;
    }

    /** Returns the callers of each such service, whether or not it has an instance by now. Does no access check. */
    synchronized Map<ServiceName, List<ServiceName>> callers(NamespaceName namespace) {
        Map<ServiceName, List<ServiceName>> callers = new TreeMap<>();
        lastCalls.getOrDefault(namespace, Map.of()).keySet().forEach(
                one -> callers.computeIfAbsent(one.service().name(), _ -> new ArrayList<>()).add(one.caller()));
        return callers;
    }

    synchronized Set<NamespaceName> namespaces() {
        return Set.copyOf(lastCalls.keySet());
    }

    /** Forgets old calls. Call it every few seconds. */
    public synchronized void expire() {
        Instant oldest = clock.instant().minus(LIFETIME);
        lastCalls.values().forEach(calls -> calls.values().removeIf(oldest::isAfter));
        lastCalls.values().removeIf(Map::isEmpty);
        size = lastCalls.values().stream().mapToInt(Map::size).sum();
    }
}
