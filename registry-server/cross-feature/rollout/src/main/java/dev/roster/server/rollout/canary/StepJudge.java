package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CanaryReason;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.routing.CanaryPlan;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.history.Decision;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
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
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gathers the evidence of running canaries, judges it, and applies the namespace's policy. Thread-safe; blocks on other members. */
public final class StepJudge {
    private final StepSamples samples;
    private final ServedRequests served;
    private final InstanceReturns returns;
    private final LostConnections lost;
    private final InstanceHistory history;
    private final MetricQueries queries;
    private final InstantSource clock;

    public StepJudge(StepSamples samples, ServedRequests served, InstanceReturns returns, LostConnections lost,
            InstanceHistory history, MetricQueries queries,
            InstantSource clock) {
        this.samples = samples;
        this.served = served;
        this.returns = returns;
        this.lost = lost;
        this.history = history;
        this.queries = queries;
        this.clock = clock;
    }

    record Running(CanaryPlan plan, CanaryState state) {}

    /** @param unheard members whose counts are missing */
    record Judged(CanaryReason reason, StepSample sample, RolloutAnalysis analysis, List<String> unheard) {}

    /** Returns a function for each canary, in order, so that a failure to judge one does not affect the others. */
    List<Supplier<Judged>> gather(ReadView view, List<Running> canaries) {
        MemberQuery.Responses<List<CallerSample>> called = samples
                .gather(canaries.stream().map(Running::state).toList());
        List<Change.Code> changes = canaries.stream().map(one -> one.state.change(view, false)).toList();
        List<Evidence> evidence = served.ofCanaries(changes);
        return IntStream.range(0, canaries.size()).<Supplier<Judged>>mapToObj(i -> () -> judge(view, canaries.get(i),
                changes.get(i), called.values().get(i), evidence.get(i), called.unheard())).toList();
    }

    Judged judge(ReadView view, CanaryPlan plan, CanaryState state) {
        return gather(view, List.of(new Running(plan, state))).getFirst().get();
    }

    private Judged judge(ReadView view, Running canary, Change.Code change, List<CallerSample> called, Evidence all,
            List<String> unheard) {
        CanaryPlan plan = canary.plan;
        CanaryState state = canary.state;
        Duration age = Duration.between(state.since(), clock.instant());
        Evidence ofStep = returns.addTo(new Evidence(all.candidate().since(age.toMillis()), all.baseline()), change);
        CanaryAnalysis.Result result = CanaryAnalysis.judge(plan, called, ofStep,
                Duration.ofMillis(Math.min(age.toMillis(), all.candidate().first())));
        RolloutPolicy policy = RolloutPolicy.of(view, state.service().namespace());
        MetricQueries.Result metrics = metrics(view, state, policy);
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
        List<String> healthy = lost.service(view, state.service()).instances().stream()
                .filter(one -> one.status().isHealthy()).map(one -> one.labels().versionOrEmpty()).toList();
        Optional<Judgement> objection = crash(plan, state).or(() -> withoutInstance(healthy, state))
                .filter(_ -> result.judgement().kind().compareTo(Judgement.Kind.SUSPECT) < 0);
        Judgement requests = objection.orElse(result.judgement().kind() == Judgement.Kind.NOT_JUDGED
                && healthy.stream().noneMatch(change::isBaseline)
                        ? new Judgement(Judgement.Kind.NOT_JUDGED, "No healthy instance has a version to compare with")
                        : result.judgement());
        Judgement judgement = metrics.addTo(requests);
        CanaryReason reason = objection.isPresent() && result.reason() == CanaryReason.PASSED
                ? CanaryReason.INCONCLUSIVE
                : result.reason();
        return new Judged(judgement.failed() && !requests.failed() ? CanaryReason.ERRORS : reason, result.sample(),
                new RolloutAnalysis(judgement.verdict(), judgement.message(), waitingFor,
                        paused ? null : state.since().plus(plan.interval()).plus(policy.deadline()),
                        objection.isPresent() || judgement.kind().compareTo(Judgement.Kind.SUSPECT) >= 0
                                ? judgement.message()
                                : earlierFailure(view, state).orElse(null)),
                unheard);
    }

    /** After a crash, the version has to last a whole interval. */
    private Optional<Judgement> crash(CanaryPlan plan, CanaryState state) {
        Instant since = Collections.max(List.of(state.since(), clock.instant().minus(plan.interval())));
        return history.of(state.service()).changes().stream()
                .filter(one -> one.isCrash() && state.version().equals(one.version()) && one.at().isAfter(since))
                .findFirst()
                .map(one -> new Judgement(Judgement.Kind.SUSPECT, "Instance " + one.key().id() + " has crashed"));
    }

    private static Optional<Judgement> withoutInstance(List<String> healthy, CanaryState state) {
        return Optional
                .of(new Judgement(Judgement.Kind.NOT_JUDGED, "No healthy instance has version " + state.version()))
                .filter(_ -> !healthy.contains(state.version()));
    }

    private static Optional<String> earlierFailure(ReadView view, CanaryState state) {
        return Canaries.decisions(state.service()).read(view).reversed().stream()
                .filter(one -> one.kind() == Decision.Kind.ROLLED_BACK && one.by().equals(Decision.AUTOMATIC)
                        && one.comment() != null
                        && state.version().equals(Objects.requireNonNull(one.step()).version()))
                .findFirst().map(one -> "This version was rolled back before: " + one.comment());
    }

    /** A version that is not deployed yet is not to blame for anything. */
    private MetricQueries.Result metrics(ReadView view, CanaryState state, RolloutPolicy policy) {
        if (policy.query() == null) {
            return MetricQueries.Result.NONE;
        }
        ServiceKey service = state.service();
        List<RegisteredInstance> instances = new RegistryView(view).service(service).instances().stream()
                .filter(one -> one.status().isHealthy() && state.version().equals(one.labels().version())).toList();
        return instances.stream().map(RegisteredInstance::healthySince).min(Comparator.naturalOrder())
                .map(deployed -> queries.check(policy,
                        new MetricQueries.Target(service.namespace(), Set.of(service.name().value()),
                                Set.of(state.version()),
                                instances.stream().map(one -> one.registration().endpoint().host())
                                        .collect(Collectors.toSet())),
                        state.step() == 1 && state.since().isAfter(deployed) ? state.since() : deployed,
                        Collections.max(List.of(state.since(), deployed))))
                .orElse(MetricQueries.Result.NONE);
    }
}
