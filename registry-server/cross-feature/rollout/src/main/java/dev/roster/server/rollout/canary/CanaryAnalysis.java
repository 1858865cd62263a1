package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CanaryReason;
import dev.roster.routing.CanaryPlan;
import dev.roster.server.rollout.analysis.Analysis;
import dev.roster.server.rollout.analysis.Evidence;
import dev.roster.server.rollout.analysis.Failure;
import dev.roster.server.rollout.analysis.Judgement;
import dev.roster.server.rollout.analysis.Judgement.Kind;
import dev.roster.server.rollout.analysis.Limits;
import dev.roster.server.rollout.analysis.Traffic;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Judges a step, by what callers report and by what the instances have served. Those are the same requests, so they are
 * never added up. The step fails when either source surely exceeds a limit of the plan, and passes when one has enough
 * requests within the limits and the other has no objection. In between it waits.
 *
 * <p>Any application may report calls, so one caller alone decides only where the instances and the other callers know nothing.
 */
final class CanaryAnalysis {
    private static final List<Failure> SEEN_BY_CALLERS = List.of(Failure.ERROR, Failure.CLIENT_ERROR);

    /** An instance that has not reported requests for longer may be unreachable. */
    private static final Duration SERVING = Duration.ofSeconds(4);

    /** So many calls of the new version can contradict a caller. */
    private static final int MIN_TO_CONTRADICT = 20;

    private CanaryAnalysis() {}

    /** @param sample the source that has decided */
    record Result(CanaryReason reason, Judgement judgement, StepSample sample) {}

    /** @param servedFor for how long the new version has served requests in this step */
    static Result judge(CanaryPlan plan, List<CallerSample> callers, Evidence evidence, Duration servedFor) {
        Traffic candidate = evidence.candidate();
        Judgement served = Analysis.of(Limits.of(plan), evidence);
        StepSample own = new StepSample(candidate.total(),
                evidence.baseline().since(servedFor.toMillis())
                        .total(),
                servedFor, candidate.last() < StepSamples.IDLE.toMillis());
        if (served.failed()) {
            return new Result(served.kind() == Kind.SLOW ? CanaryReason.LATENCY : CanaryReason.ERRORS, served, own);
        }
        // The callers' latencies include the way to the instance's zone, so the instances know better.
        boolean byLatency = !Analysis.comparesLatency(Limits.of(plan), evidence);
        boolean ownIsHealthy = served.kind() == Kind.HEALTHY && candidate.last() < SERVING.toMillis()
                && !isWorse(plan, own, byLatency);
        Result result = weigh(plan, callers, byLatency, ownIsHealthy);
        boolean reportsItself = !candidate.spans().isEmpty() || !evidence.baseline().spans().isEmpty();
        if ((result.reason == CanaryReason.TOO_FEW_CALLS && own.canary().calls() > result.sample.canary().calls())
                || (result.reason == CanaryReason.PASSED && reportsItself && own.canary().calls() < plan.minCalls())) {
            result = new Result(progress(plan, own, isWorse(plan, own, byLatency)), served, own);
        }
        return new Result(result.reason == CanaryReason.PASSED && served.kind() == Kind.SUSPECT
                ? CanaryReason.INCONCLUSIVE
                : result.reason, result.judgement.orWorse(served), result.sample);
    }

    /** @param ownIsHealthy whether the instances of the new version are serving requests within the limits */
    private static Result weigh(CanaryPlan plan, List<CallerSample> callers, boolean byLatency, boolean ownIsHealthy) {
        Result all = judge(plan, StepSample.sum(callers.stream().map(CallerSample::sample)), byLatency);
        List<CallerSample> objecting = callers.stream()
                .filter(one -> judge(plan, one.sample(), byLatency).judgement.failed()).toList();
        if (objecting.size() > 1) {
            return all.judgement.failed() ? all : judge(plan, objecting.getFirst().sample(), byLatency);
        }
        if (objecting.isEmpty() && !all.judgement.failed()) {
            return all;
        }
        CallerSample witness = objecting.isEmpty()
                ? Collections.max(callers, Comparator.comparingLong(one -> one.sample().canary().errors()))
                : objecting.getFirst();
        Result failure = objecting.isEmpty() ? all : judge(plan, witness.sample(), byLatency);
        StepSample others = StepSample
                .sum(callers.stream().filter(one -> !one.equals(witness)).map(CallerSample::sample));
        if (others.canary().calls() >= MIN_TO_CONTRADICT ? isWorse(plan, others, byLatency) : !ownIsHealthy) {
            return failure;
        }
        // It may be the only one that cannot reach the new version.
        return witness.silence().compareTo(plan.interval()) < 0
                ? new Result(CanaryReason.INCONCLUSIVE, new Judgement(Kind.SUSPECT,
                        "Only " + witness.application() + " reports this: " + failure.judgement.message()), all.sample)
                : judge(plan, others, byLatency);
    }

    /** Judges what callers report. One report has both sides, so they cover the same time. */
    static Result judge(CanaryPlan plan, StepSample sample, boolean byLatency) {
        Limits limits = Limits.of(plan);
        for (Failure failure : SEEN_BY_CALLERS) {
            if (limits.isSurelyExceeded(failure, sample.canary(), sample.baseline())) {
                return new Result(CanaryReason.ERRORS, new Judgement(Kind.FAILING, describe(failure, sample)), sample);
            }
        }
        if (byLatency && hasEnoughCalls(plan, sample)
                && limits.isSurelySlower(sample.timed(), sample.baseline(), sample.age())) {
            return new Result(CanaryReason.LATENCY, new Judgement(Kind.SLOW,
                    Analysis.describeLatency(sample.timed(), sample.baseline()) + " on the other instances"), sample);
        }
        boolean worse = isWorse(plan, sample, byLatency);
        CanaryReason reason = progress(plan, sample, worse);
        Judgement judgement;
        if (reason == CanaryReason.TOO_FEW_CALLS) {
            judgement = sample.canary().calls() == 0
                    ? Judgement.NO_REQUESTS
                    : new Judgement(Kind.NOT_JUDGED, "Too few recent requests: " + sample.canary().calls() + ", and "
                            + sample.baseline().calls() + " to compare with");
        } else {
            judgement = new Judgement(worse ? Kind.SUSPECT : Kind.HEALTHY, describeWorst(limits, sample, worse));
        }
        return new Result(reason, judgement, sample);
    }

    private static CanaryReason progress(CanaryPlan plan, StepSample sample, boolean worse) {
        if (!hasEnoughCalls(plan, sample)) {
            return CanaryReason.TOO_FEW_CALLS;
        }
        if (sample.age().compareTo(plan.interval()) < 0) {
            return CanaryReason.INTERVAL;
        }
        return worse ? CanaryReason.INCONCLUSIVE : CanaryReason.PASSED;
    }

    private static boolean hasEnoughCalls(CanaryPlan plan, StepSample sample) {
        return sample.active() && Math.min(sample.canary().calls(), sample.baseline().calls()) >= plan.minCalls();
    }

    private static boolean isWorse(CanaryPlan plan, StepSample sample, boolean byLatency) {
        Limits limits = Limits.of(plan);
        return exceeded(limits, sample).isPresent()
                || (byLatency && limits.isApparentlySlower(sample.timed(), sample.baseline()));
    }

    private static Optional<Failure> exceeded(Limits limits, StepSample sample) {
        return SEEN_BY_CALLERS.stream()
                .filter(failure -> limits.isApparentlyExceeded(failure, sample.canary(), sample.baseline()))
                .findFirst();
    }

    private static String describeWorst(Limits limits, StepSample sample, boolean worse) {
        return exceeded(limits, sample).map(failure -> describe(failure, sample)).orElseGet(() -> worse
                ? Analysis.describeLatency(sample.timed(), sample.baseline()) + " on the other instances"
                : describe(Failure.ERROR, sample));
    }

    private static String describe(Failure failure, StepSample sample) {
        return failure.describe(sample.canary(), sample.baseline()) + " on the other instances";
    }
}
