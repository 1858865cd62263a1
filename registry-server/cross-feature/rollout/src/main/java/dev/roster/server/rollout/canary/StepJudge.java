package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CanaryReason;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.routing.CanaryPlan;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Change;
import dev.roster.server.rollout.analysis.Evidence;
import dev.roster.server.rollout.analysis.Judgement;
import dev.roster.server.rollout.analysis.MemberQuery;
import dev.roster.server.rollout.analysis.MetricQueries;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.routing.RoutingReports;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gathers the evidence of running canaries, judges it, and applies the namespace's policy. Thread-safe; blocks on other members. */
public final class StepJudge {
    private final StepSamples samples;
    private final ServedRequests served;
    private final InstanceReturns returns;
    private final MetricQueries queries;
    private final InstantSource clock;

    public StepJudge(StepSamples samples, ServedRequests served, InstanceReturns returns, MetricQueries queries,
            InstantSource clock) {
        this.samples = samples;
        this.served = served;
        this.returns = returns;
        this.queries = queries;
        this.clock = clock;
    }

    record Running(CanaryPlan plan, CanaryState state) {}

    /** @param unheard members whose counts are missing */
    record Judged(CanaryReason reason, StepSample sample, RolloutAnalysis analysis, List<String> unheard) {}

    /** Returns a function for each canary, in order, so that a failure to judge one does not affect the others. */
    List<Supplier<Judged>> gather(ReadView view, List<Running> canaries) {
        MemberQuery.Responses<StepSample> called = samples.gather(canaries.stream().map(Running::state).toList());
        List<Change.Code> changes = canaries.stream().map(one -> one.state.change(view, false)).toList();
        List<Evidence> evidence = served.ofCanaries(changes);
        return IntStream.range(0, canaries.size()).<Supplier<Judged>>mapToObj(i -> () -> judge(view, canaries.get(i),
                changes.get(i), called.values().get(i), evidence.get(i), called.unheard())).toList();
    }

    Judged judge(ReadView view, CanaryPlan plan, CanaryState state) {
        return gather(view, List.of(new Running(plan, state))).getFirst().get();
    }

    private Judged judge(ReadView view, Running canary, Change.Code change, StepSample called, Evidence all,
            List<String> unheard) {
        CanaryPlan plan = canary.plan;
        CanaryState state = canary.state;
        Duration age = Duration.between(state.since(), clock.instant());
        Evidence ofStep = returns.addTo(new Evidence(all.candidate().since(age.toMillis()), all.baseline()), change);
        CanaryAnalysis.Result result = CanaryAnalysis.judge(plan, called, ofStep,
                Duration.ofMillis(Math.min(age.toMillis(), all.candidate().first())));
        RolloutPolicy policy = RolloutPolicy.of(view, state.service().namespace());
        MetricQueries.Result metrics = metrics(view, state, policy.query());
        boolean paused = CanaryPause.holds(view, state);
        String waitingFor = null;
        if (paused) {
            waitingFor = "resume";
        } else if (metrics.holds()) {
            waitingFor = "metrics";
        } else if (policy.waitForCapacity()
                && RoutingReports.percents(view, state.service()).getOrDefault(state.version(), 0.0) < state
                        .percent()) {
            waitingFor = "capacity";
        } else if (policy.manualPromotion() && state.step() == plan.steps().size()) {
            waitingFor = "approval";
        }
        Judgement requests = result.judgement();
        Judgement judgement = metrics.addTo(requests.kind() == Judgement.Kind.NOT_JUDGED
                ? new Judgement(requests.kind(), missingSide(view, change).orElse(requests.message()))
                : requests);
        return new Judged(judgement.failed() && !requests.failed() ? CanaryReason.ERRORS : result.reason(),
                result.sample(),
                new RolloutAnalysis(judgement.verdict(), judgement.message(), waitingFor,
                        paused ? null : state.since().plus(plan.interval()).plus(policy.deadline())),
                unheard);
    }

    /** A version that is not deployed yet is not to blame for anything. */
    private MetricQueries.Result metrics(ReadView view, CanaryState state, @Nullable String query) {
        if (query == null) {
            return MetricQueries.Result.NONE;
        }
        ServiceKey service = state.service();
        List<RegisteredInstance> instances = new RegistryView(view).service(service).instances().stream()
                .filter(one -> one.status().isHealthy() && state.version().equals(one.labels().version())).toList();
        return instances.stream().map(RegisteredInstance::healthySince).min(Comparator.naturalOrder())
                .map(deployed -> queries.check(query,
                        new MetricQueries.Target(service.namespace(), Set.of(service.name().value()),
                                Set.of(state.version()),
                                instances.stream().map(one -> one.registration().endpoint().host())
                                        .collect(Collectors.toSet())),
                        state.step() == 1 && state.since().isAfter(deployed) ? state.since() : deployed))
                .orElse(MetricQueries.Result.NONE);
    }

    private static Optional<String> missingSide(ReadView view, Change.Code change) {
        List<String> healthy = new RegistryView(view).service(change.service()).instances().stream()
                .filter(one -> one.status().isHealthy()).map(one -> one.labels().versionOrEmpty()).toList();
        if (!healthy.contains(change.version())) {
            return Optional.of("No healthy instance has version " + change.version());
        }
        return Optional.of("No healthy instance has a version to compare with")
                .filter(_ -> healthy.stream().noneMatch(change::isBaseline));
    }
}
