package dev.roster.server.rollout.analysis;

import dev.roster.server.config.ItemKey;
import dev.roster.server.platform.FairLimit;
import dev.roster.server.registry.name.ServiceKey;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The served requests that were reported to this member, by service and cohort. Bounded and thread-safe. */
final class RequestLog {
    /** Limit (Canaries): Memory of a member for served requests; enough for 10,000 services. */
    private static final int MAX_BYTES = 40 * 1024 * 1024;

    /** Limit (Canaries): Combinations of code and item versions of one service whose served requests a member keeps. */
    private static final int MAX_COHORTS = 16;

    /** Limit (Canaries): Services by which one member judges a change of a shared item, first those with failures. */
    private static final int MAX_SERVICES = 100;

    private static final int TRIED = 5;
    private static final long RECENT = Duration.ofSeconds(10).toMillis();

    /** How long the finer history outlasts the last report of a watched cohort. */
    private static final long WATCH = Duration.ofMinutes(10).toMillis();

    private final Map<ServiceKey, Service> services = new HashMap<>();
    private final Map<ItemKey, Set<ServiceKey>> users = new HashMap<>();
    private final FairLimit<String> memory = new FairLimit<>(MAX_BYTES);

    private static final class Service {
        final Map<Cohort, CohortHistory> cohorts = new HashMap<>();
        /** The caller whose share of the memory it takes. */
        final String holder;
        long bytes;
        long watchedUntil;

        Service(String holder) {
            this.holder = holder;
        }

        long lastFailure() {
            return cohorts.values().stream().mapToLong(CohortHistory::lastFailure).max().orElse(0);
        }
    }

    /** Adds a report, unless the memory is used up. */
    synchronized void add(String caller, ServiceKey key, ServedReport report, long now, boolean watched) {
        Service known = services.get(key);
        // With too little room, a history could not even replace its old spans. So it pauses until some expire.
        if (memory.room(known == null ? caller : known.holder) == 0) {
            return;
        }
        Service service = services.computeIfAbsent(key, _ -> new Service(caller));
        if (watched) {
            service.watchedUntil = now + WATCH;
        }
        if (!service.cohorts.containsKey(report.cohort())) {
            if (service.cohorts.size() >= MAX_COHORTS) {
                service.cohorts.remove(Collections.min(service.cohorts.entrySet(),
                        Comparator.comparingLong(one -> one.getValue().lastReport())).getKey());
            }
            index(key, report.cohort());
        }
        service.cohorts.computeIfAbsent(report.cohort(), _ -> new CohortHistory()).add(report, now,
                now < service.watchedUntil);
        charge(service);
    }

    /** Returns whether a cohort has served too few requests successfully to know that it can. */
    synchronized boolean isUntried(ServiceKey key, Cohort cohort, long now) {
        return Optional.ofNullable(services.get(key)).map(service -> service.cohorts.get(cohort))
                .map(history -> history.traffic(now).total())
                .filter(all -> all.calls() - all.errors() >= TRIED).isEmpty();
    }

    private void index(ServiceKey service, Cohort cohort) {
        cohort.items().keySet().forEach(item -> users.computeIfAbsent(item, _ -> new HashSet<>()).add(service));
    }

    private void charge(Service service) {
        long bytes = service.cohorts.entrySet().stream()
                .mapToLong(one -> one.getKey().memoryBytes() + one.getValue().memoryBytes()).sum();
        memory.take(service.holder, bytes - service.bytes);
        service.bytes = bytes;
    }

    synchronized Evidence of(Change change, ServiceKey key, long now) {
        Service service = services.get(key);
        if (service == null) {
            return Evidence.NONE;
        }
        Traffic candidate = Traffic.NONE;
        Traffic baseline = Traffic.NONE;
        for (Map.Entry<Cohort, CohortHistory> entry : service.cohorts.entrySet()) {
            if (isCandidate(change, entry.getKey())) {
                candidate = candidate.plus(entry.getValue().traffic(now));
            } else if (isBaseline(change, entry.getKey())) {
                baseline = baseline.plus(entry.getValue().traffic(now));
            }
        }
        return new Evidence(candidate, baseline);
    }

    private static boolean isCandidate(Change change, Cohort cohort) {
        return switch (change) {
            case Change.Code code -> cohort.version().equals(code.version());
            case Change.Gray(ItemKey item, long version) -> cohort.uses(item, version);
            case Change.Published(ItemKey item, long version) ->
                cohort.uses(item, version) && cohort.changed().contains(item);
        };
    }

    private static boolean isBaseline(Change change, Cohort cohort) {
        return switch (change) {
            case Change.Code code -> code.isBaseline(cohort.version());
            case Change.Gray(ItemKey item, long version) -> !cohort.uses(item, version);
            case Change.Published(ItemKey item, long version) -> !cohort.uses(item, version);
        };
    }

    /** Returns the services in which a change has a candidate, with the age of their last failure, the least first. */
    synchronized Map<ServiceKey, Long> servicesOf(Change change, ItemKey item, long now) {
        return users.getOrDefault(item, Set.of()).stream()
                .flatMap(key -> Optional.ofNullable(services.get(key))
                        .filter(service -> service.cohorts.keySet().stream().anyMatch(one -> isCandidate(change, one)))
                        .map(service -> Map.entry(key, Math.max(0, now - service.lastFailure()))).stream())
                .sorted(Map.Entry.comparingByValue()).limit(MAX_SERVICES)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the last changes of the cohorts that have just had failures. */
    synchronized List<Change.Published> suspects(long now, Predicate<Change.Published> wanted) {
        return services.values().stream().filter(service -> now < service.watchedUntil)
                .flatMap(service -> service.cohorts.entrySet().stream())
                .filter(one -> now - one.getValue().lastFailure() < RECENT).map(Map.Entry::getKey)
                .flatMap(cohort -> cohort.changed().stream()
                        .map(item -> new Change.Published(item, cohort.items().getOrDefault(item, 0L))))
                .distinct().filter(wanted).toList();
    }

    synchronized void expire(long now) {
        users.clear();
        services.forEach((key, service) -> {
            service.cohorts.values().forEach(history -> history.compact(now, now < service.watchedUntil));
            service.cohorts.values().removeIf(CohortHistory::isEmpty);
            service.cohorts.keySet().forEach(cohort -> index(key, cohort));
            charge(service);
        });
        services.values().removeIf(service -> service.cohorts.isEmpty());
    }

    long memoryBytes() {
        return memory.total();
    }
}
