package dev.roster.server.rollout.canary;

import dev.roster.routing.RoutingRules;
import dev.roster.server.cluster.Peers;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.CallCounts;
import dev.roster.server.rollout.analysis.Change;
import dev.roster.server.rollout.analysis.Limits;
import dev.roster.server.rollout.analysis.MemberQuery;
import dev.roster.server.rollout.routing.RoutingItems;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts calls for the step that each canary is in, and sums the counts of all members. A step is identified by the
 * revision that began it, so any member can judge it. Holds one entry for each running canary and caller. Thread-safe.
 */
public final class StepSamples {
    /** After so long without a report, the new version no longer counts as being called. */
    static final Duration IDLE = Duration.ofSeconds(15);

    /** Callers report seldom while no canary runs, so their first report after a restart has calls of the last attempt. */
    private static final Duration AFTER_RESTART = Duration.ofSeconds(2);

    /** Callers report every second, so this keeps only the last report of each. */
    private static final Duration BASELINE_BEFORE = Duration.ofMillis(900);

    /** Limit (Canaries): Callers whose reports on a canary are kept apart; further ones count as one. */
    private static final int MAX_CALLERS = 50;

    private final Map<Step, Map<String, Tally>> tallies = new ConcurrentHashMap<>();
    private final Store store;
    private final InstantSource clock;
    private final MemberQuery query;

    /** @param reachable whether a member is worth asking */
    public StepSamples(Store store, Peers peers, Predicate<String> reachable, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.query = new MemberQuery("canary-calls", peers, reachable, (request, response) -> {
            for (int left = request.count("steps"); left > 0; left--) {
                List<CallerSample> callers = tallies
                        .getOrDefault(new Step(MemberQuery.readService(request), request.number("revision")), Map.of())
                        .entrySet().stream().map(one -> one.getValue().sample(one.getKey(), clock.instant())).toList();
                response.count(callers.size());
                callers.forEach(one -> one.write(response));
            }
        });
    }

    private record Step(ServiceKey service, long revision) {}

    /** Adds the calls of one report, by version. */
    void add(String user, String application, ServiceKey service, Map<String, CallCounts> versions) {
        ReadView view = store.view();
        CanaryState.find(view, service).filter(CanaryState::isRunning)
                .filter(state -> state.by() == null || clock.instant().isAfter(state.since().plus(AFTER_RESTART)))
                .ifPresent(state -> {
                    Map<String, Tally> callers = tallies.computeIfAbsent(new Step(service, state.revision()),
                            _ -> new ConcurrentHashMap<>());
                    Tally tally = callers.computeIfAbsent(
                            callers.size() < MAX_CALLERS || callers.containsKey(user) ? user : "",
                            _ -> new Tally(application, RoutingItems
                                    .find(view, service).map(RoutingRules::canary).map(plan -> Limits.of(plan).warmUp())
                                    .orElse(Duration.ZERO)));
                    Change.Code change = state.change(view, tally.hasCalled(state.baseline(), versions.keySet()));
                    versions.forEach((version, counts) -> {
                        if (change.isBaseline(version)) {
                            tally.addBaseline(counts, clock.instant());
                        }
                    });
                    CallCounts canary = versions.get(state.version());
                    if (canary != null) {
                        tally.addCanary(canary, clock.instant());
                    }
                });
    }

    /** Returns the samples of the callers of each canary, in order. */
    MemberQuery.Responses<List<CallerSample>> gather(List<CanaryState> canaries) {
        MemberQuery.Responses<List<List<CallerSample>>> members = query.ask(request -> {
            request.count(canaries.size());
            canaries.forEach(one -> MemberQuery.writeService(request, one.service()).number(one.revision()));
        }, response -> canaries.stream().map(_ -> IntStream.range(0, response.count("callers"))
                .mapToObj(_ -> CallerSample.read(response)).toList()).toList());
        return new MemberQuery.Responses<>(IntStream.range(0, canaries.size())
                .mapToObj(i -> List.copyOf(members.values().stream().flatMap(all -> all.get(i).stream())
                        .collect(Collectors.toMap(CallerSample::user, one -> one, CallerSample::plus)).values()))
                .toList(), members.unheard());
    }

    void expire() {
        tallies.keySet().removeIf(step -> CanaryState.find(store.view(), step.service())
                .filter(state -> state.revision() == step.revision()).isEmpty());
    }

    private static final class Tally {
        private final String application;
        private final Duration warmUp;
        private CallCounts canary = CallCounts.NONE;
        private CallCounts warm = CallCounts.NONE;
        private CallCounts baseline = CallCounts.NONE;
        private Instant baselineSince = Instant.EPOCH;
        private boolean namedBaselineCalled;
        private @Nullable Instant firstCanary;
        private Instant lastCanary = Instant.EPOCH;

        Tally(String application, Duration warmUp) {
            this.application = application;
            this.warmUp = warmUp;
        }

        /** Returns whether the plan's baseline is in this report, or was in an earlier one. */
        synchronized boolean hasCalled(@Nullable String namedBaseline, Set<String> reported) {
            namedBaselineCalled |= namedBaseline != null && reported.contains(namedBaseline);
            return namedBaselineCalled;
        }

        synchronized void addCanary(CallCounts counts, Instant now) {
            canary = canary.plus(counts);
            firstCanary = Objects.requireNonNullElse(firstCanary, now);
            lastCanary = now;
            if (!now.isBefore(firstCanary.plus(warmUp))) {
                warm = warm.plus(counts);
            }
        }

        /** A plan may be published long before the deployment, and both sides must cover the same time. */
        synchronized void addBaseline(CallCounts counts, Instant now) {
            if (firstCanary == null && now.isAfter(baselineSince.plus(BASELINE_BEFORE))) {
                baseline = CallCounts.NONE;
                baselineSince = now;
            }
            baseline = baseline.plus(counts);
        }

        synchronized CallerSample sample(String user, Instant now) {
            return new CallerSample(user, application, new StepSample(canary, baseline, warm,
                    Duration.between(Objects.requireNonNullElse(firstCanary, now), now),
                    now.isBefore(lastCanary.plus(IDLE))), Duration.between(lastCanary, now));
        }
    }
}
