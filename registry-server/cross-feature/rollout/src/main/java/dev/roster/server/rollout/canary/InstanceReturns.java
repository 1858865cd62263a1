package dev.roster.server.rollout.canary;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Change;
import dev.roster.server.rollout.analysis.Evidence;
import dev.roster.server.rollout.analysis.Traffic;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Notices when the instances of a running canary become healthy, which also shows the crash loop of an application without
 * the starter. Every member watches its own replica, so a new leader knows the past. Thread-safe.
 */
public final class InstanceReturns {
    private static final Duration KEPT = Duration.ofMinutes(10);

    /** The earlier returns that are kept for a service. */
    private static final int MAX_PAST = 1000;

    private static final Set<RegisteredInstance.StatusSource> WITHDRAWN = Set.of(
            RegisteredInstance.StatusSource.OVERRIDDEN,
            RegisteredInstance.StatusSource.MAINTENANCE);

    private final Map<ServiceKey, Returns> services = new ConcurrentHashMap<>();
    private final Store store;
    private final InstantSource clock;

    private record Return(String instance, String version, Instant healthySince) {}

    /**
     * The returns of a service, with the times at which they were noticed.
     *
     * @param firstStep the revision of the canary's first step, which a restart by a user replaces
     * @param withdrawn the instances that an operator had taken out in the last round
     */
    private record Returns(long firstStep, Map<Return, Instant> noticed, Set<String> withdrawn) {}

    public InstanceReturns(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Call about once a second on each member, from one thread. */
    public void round() {
        ReadView view = store.view();
        Set<ServiceKey> running = new HashSet<>();
        view.scan(CanaryState.ALL, stored -> {
            try {
                CanaryState state = CanaryState.read(stored);
                if (state.isRunning()) {
                    running.add(state.service());
                    observe(view, state);
                }
            } catch (CorruptStateException e) {
                // The driver reports it.
                return true;
            }
            return true;
        });
        services.keySet().retainAll(running);
    }

    private void observe(ReadView view, CanaryState state) {
        Instant now = clock.instant();
        Returns known = services.get(state.service());
        Returns returns = known == null || (state.step() == 1 && known.firstStep != state.revision())
                ? new Returns(state.revision(), new ConcurrentHashMap<>(), new HashSet<>())
                : known;
        services.put(state.service(), returns);
        List<RegisteredInstance> instances = new RegistryView(view).service(state.service()).instances();
        Set<Return> present = instances.stream()
                .filter(one -> one.status().isHealthy())
                .map(one -> new Return(one.key().id().value(), one.labels().versionOrEmpty(), one.healthySince()))
                .collect(Collectors.toSet());
        returns.noticed.entrySet().removeIf(one -> !present.contains(one.getKey())
                && (one.getValue().isBefore(now.minus(KEPT)) || returns.noticed.size() > present.size() + MAX_PAST));
        // One that an operator has released is dated back, so that it does not count.
        present.forEach(one -> returns.noticed.putIfAbsent(one,
                returns.withdrawn.contains(one.instance) ? Instant.EPOCH : now));
        returns.withdrawn.clear();
        instances.stream().filter(one -> WITHDRAWN.contains(one.statusSource()) && !one.status().isHealthy())
                .forEach(one -> returns.withdrawn.add(one.key().id().value()));
    }

    /** Returns the evidence with these starts, where they show more than the instances have reported. */
    Evidence addTo(Evidence evidence, Change.Code change) {
        return new Evidence(evidence.candidate().orStarts(starts(change.service(), change.version()::equals)),
                evidence.baseline().orStarts(starts(change.service(), change::isBaseline)));
    }

    private List<Traffic.Start> starts(ServiceKey service, Predicate<String> version) {
        Returns returns = services.get(service);
        Instant now = clock.instant();
        return returns == null
                ? List.of()
                : returns.noticed.entrySet().stream()
                        .filter(one -> version.test(one.getKey().version) && one.getValue().isAfter(now.minus(KEPT)))
                        .map(one -> new Traffic.Start(one.getKey().instance, one.getKey().healthySince.toString(),
                                Duration.between(one.getValue(), now).toMillis()))
                        .toList();
    }
}
