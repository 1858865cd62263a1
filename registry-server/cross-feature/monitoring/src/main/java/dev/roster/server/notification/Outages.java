package dev.roster.server.notification;

import dev.roster.server.registry.FailoverInstances;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.KeyEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a service is reported unhealthy or recovered. Each state must last for a while first, and a flapping
 * service must stay healthy for longer each time. Not thread-safe.
 */
final class Outages {
    /** Maximum number of unhealthy services tracked; beyond it, the one that failed first is dropped. */
    static final int MAX_SERVICES = 20_000;
    /** After so long without an outage, a service no longer counts as one that flaps. */
    static final Duration CALM = Duration.ofHours(1);
    /** After so long a service that is gone is taken to be gone for good. */
    private static final Duration GONE = Duration.ofDays(7);
    private static final int MAX_DOUBLINGS = 4;

    /** How many local instances a service has, how many are healthy, and how many are down. A failover ends no outage. */
    record Count(int instances, int healthy, int down) {
        static final Count NONE = new Count(0, 0, 0);

        static Count of(@Nullable RegisteredInstance instance) {
            return instance == null || FailoverInstances.isStandIn(instance)
                    ? NONE
                    : new Count(1, instance.status().isHealthy() ? 1 : 0,
                            instance.status() == InstanceStatus.DOWN ? 1 : 0);
        }

        Count plus(Count other) {
            return new Count(instances + other.instances, healthy + other.healthy, down + other.down);
        }

        Count minus(Count other) {
            return new Count(instances - other.instances, healthy - other.healthy, down - other.down);
        }
    }

    /** A service that is unhealthy, or recently was. */
    private static final class Trouble {
        private boolean unhealthy;
        private boolean toldUnhealthy;
        private String cause = "";
        private long revision;
        private Instant since = Instant.EPOCH;
        private Instant began = Instant.EPOCH;
        private int told;
    }

    /** The stored form of a {@link Trouble} whose end has not been reported. */
    record OpenOutage(String namespace, String service, boolean reported, String cause, long revision, Instant began,
            int reports) {}

    private final Duration unhealthyFor;
    private final Duration healthyFor;
    private final Map<ServiceKey, Count> counts = new HashMap<>();
    private final LinkedHashMap<ServiceKey, Trouble> troubles = new LinkedHashMap<>();

    Outages(Duration unhealthyFor, Duration healthyFor) {
        this.unhealthyFor = unhealthyFor;
        this.healthyFor = healthyFor;
    }

    /** Returns the outages that are still to be reported, or whose recovery is. */
    List<OpenOutage> open() {
        List<OpenOutage> open = new ArrayList<>();
        troubles.forEach((service, trouble) -> {
            if (trouble.unhealthy || trouble.toldUnhealthy) {
                open.add(new OpenOutage(service.namespace().value(), service.name().value(), trouble.toldUnhealthy,
                        trouble.cause, trouble.revision, trouble.toldUnhealthy ? trouble.began : trouble.since,
                        trouble.told));
            }
        });
        return open;
    }

    /** Takes over an outage from before a restart. The next {@link #survey} finds whether it has ended. */
    void resume(OpenOutage outage) {
        Trouble trouble = new Trouble();
        trouble.unhealthy = true;
        trouble.toldUnhealthy = outage.reported();
        trouble.cause = outage.cause();
        trouble.revision = outage.revision();
        trouble.since = outage.began();
        trouble.began = outage.began();
        trouble.told = outage.reports();
        troubles.put(ServiceKey.of(outage.namespace(), outage.service()), trouble);
    }

    /** Recounts all services, when their changes are unknown. */
    void survey(RegistryView registry, Instant now) {
        Set<ServiceKey> gone = new HashSet<>(counts.keySet());
        Map<ServiceKey, Count> unhealthy = new HashMap<>();
        registry.forEachUnhealthy(record -> unhealthy.merge(record.key().service(), Count.of(record), Count::plus));
        gone.addAll(unhealthy.keySet());
        registry.forEachService(service -> {
            gone.remove(service.key());
            set(service.key(), service.instances().stream().map(Count::of)
                    .reduce(unhealthy.getOrDefault(service.key(), Count.NONE), Count::plus),
                    service.instances().stream().mapToLong(RegisteredInstance::revision).max()
                            .orElse(registry.revision()),
                    now);
        });
        gone.forEach(service -> set(service, unhealthy.getOrDefault(service, Count.NONE), registry.revision(), now));
    }

    /** Applies the changes of one revision. */
    void changed(long revision, List<KeyEvent> events, Instant now) {
        Map<ServiceKey, Count> changes = new LinkedHashMap<>();
        for (KeyEvent event : events) {
            changes.merge(RegistryChanges.service(event.key()), Count.of(RegistryChanges.read(event.current()))
                    .minus(Count.of(RegistryChanges.read(event.previous()))), Count::plus);
        }
        changes.forEach((service, change) -> set(service, count(service).plus(change), revision, now));
    }

    /** A never-healthy service counts as unhealthy once an instance is down, not while all are starting. */
    void set(ServiceKey service, Count count, long revision, Instant now) {
        Count before = count(service);
        if (count.instances() == 0) {
            counts.remove(service);
        } else {
            counts.put(service, count);
        }
        Trouble trouble = troubles.get(service);
        boolean was = trouble != null && trouble.unhealthy;
        boolean is = !service.isLanes() && count.healthy() == 0 && (was || before.healthy() > 0 || count.down() > 0);
        if (is != was) {
            trouble = troubles.computeIfAbsent(service, _ -> new Trouble());
            trouble.unhealthy = is;
            if (is && !trouble.toldUnhealthy) {
                trouble.cause = cause(before, count);
            }
            trouble.revision = revision;
            trouble.since = now;
            if (troubles.size() > MAX_SERVICES) {
                troubles.pollFirstEntry();
            }
        } else if (trouble != null && is && !trouble.toldUnhealthy && count.down() > before.down()) {
            // An application drains before it reports that it is unhealthy.
            trouble.cause = cause(before, count);
        }
    }

    /** The store does not say whether a key went with its lease or was deleted, so both are {@code gone}. */
    private static String cause(Count before, Count after) {
        if (after.down() > before.down()) {
            return "down";
        }
        return after.instances() < before.instances() ? "gone" : "withdrawn";
    }

    private Count count(ServiceKey service) {
        return counts.getOrDefault(service, Count.NONE);
    }

    /** Returns the state changes that have lasted long enough to be reported, each once. */
    List<Event> due(Instant now) {
        List<Event> events = new ArrayList<>();
        troubles.entrySet().removeIf(entry -> {
            Trouble trouble = entry.getValue();
            if (trouble.unhealthy != trouble.toldUnhealthy) {
                if (!now.isBefore(trouble.since.plus(hold(trouble)))) {
                    events.add(tell(entry.getKey(), trouble));
                }
                return false;
            }
            return trouble.unhealthy
                    ? !counts.containsKey(entry.getKey()) && now.isAfter(trouble.since.plus(GONE))
                    : trouble.told == 0 || now.isAfter(trouble.since.plus(CALM));
        });
        return events;
    }

    private Duration hold(Trouble trouble) {
        return trouble.unhealthy
                ? unhealthyFor
                : healthyFor.multipliedBy(1L << Math.min(trouble.told - 1, MAX_DOUBLINGS));
    }

    private Event tell(ServiceKey service, Trouble trouble) {
        trouble.toldUnhealthy = trouble.unhealthy;
        if (trouble.unhealthy) {
            trouble.told++;
            trouble.began = trouble.since;
        }
        Count count = count(service);
        String name = service.name().value();
        String text = "Service " + name + " in " + service.namespace() + (trouble.unhealthy
                ? " has no healthy instance: " + (count.instances() == 0
                        ? "none is registered."
                        : count.instances() + " registered, " + count.down() + " down."
                                + (trouble.cause.equals("withdrawn") ? " The last one was taken out of use." : ""))
                : " is back: " + count.healthy() + " of " + count.instances() + " healthy.");
        return new Event(trouble.unhealthy ? EventType.SERVICE_UNHEALTHY : EventType.SERVICE_RECOVERED,
                service.namespace(), name, trouble.revision, trouble.since, text, "services/" + name,
                Map.of("service", name, "instances", count.instances(), "healthy", count.healthy(), "down",
                        count.down(), "cause", trouble.cause, "unhealthySince", trouble.began.toString()));
    }
}
