package dev.roster.server.rollout.analysis;

import dev.roster.server.rollout.analysis.Judgement.Kind;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/**
 * Judges the requests that the instances of a service have served. Every time is an age in milliseconds.
 *
 * <p>It tests all of the candidate's requests, and ever shorter recent windows, so that a long good past does not hide a
 * failure. The baseline is the other instances in the same window, or the time before if they serve nothing now.
 *
 * <p>The sides report independently, so when a shared dependency fails, either may show it first. Therefore an excess
 * must be in both halves of a window, and the baseline counts with the worst part of that window.
 */
public final class Analysis {
    /** By then the baseline has reported the same moment. */
    private static final long REPORT_LAG = 3_000;

    private static final long REPORT_PERIOD = 1_000;
    private static final long SHORTEST_WINDOW = 6_000;
    private static final long RECOVERY = 60_000;

    /** Fewer requests on either side are not called healthy. */
    private static final int MIN_REQUESTS = 20;

    /** Fewer failures are not suspect. */
    private static final int MIN_FAILURES = 3;

    private static final int CRASH_LOOP_STARTS = 3;
    private static final long AFTER_RESTART = 60_000;

    /** The chance of a streak in a good candidate, below which the streak fails it. */
    private static final double STREAK_CHANCE = 0.01;

    private final Limits limits;
    private final Traffic candidate;
    private final Traffic baseline;

    /** The baseline of a window, and its parts. */
    private record Reference(CallCounts all, List<CallCounts> parts, String name) {

        double worstRate(Failure failure) {
            return parts.stream().mapToDouble(failure::rate).reduce(failure.rate(all), Math::max);
        }
    }

    private Analysis(Limits limits, Evidence evidence) {
        this.limits = limits;
        this.candidate = evidence.candidate();
        this.baseline = evidence.baseline();
    }

    /** Judges failed requests, ejections, restarts and latency. */
    public static Judgement of(Limits limits, Evidence evidence) {
        Analysis analysis = new Analysis(limits, evidence);
        return analysis.failures().orWorse(analysis.ejections()).orWorse(analysis.restarts())
                .orWorse(analysis.latency());
    }

    /** Judges only failed requests. */
    public static Judgement ofFailures(Limits limits, Evidence evidence) {
        return new Analysis(limits, evidence).failures();
    }

    /** Returns whether the candidate's last minute is within the limits. Without a baseline, that means hardly any failures. */
    public static boolean hasRecovered(Limits limits, Evidence evidence) {
        CallCounts recent = evidence.candidate().between(RECOVERY, 0);
        CallCounts reference = new Analysis(limits, evidence).reference(RECOVERY).all;
        return recent.calls() >= MIN_REQUESTS
                && Stream.of(Failure.values())
                        .noneMatch(failure -> limits.isApparentlyExceeded(failure, recent, reference));
    }

    /** Returns whether the candidate served too many requests before its first failure to have been failing all along. */
    public static boolean beganLater(Evidence evidence) {
        Traffic candidate = evidence.candidate();
        long first = candidate.spans().stream().filter(span -> failures(span.counts()) > 0).mapToLong(Traffic.Span::to)
                .max().orElse(0);
        CallCounts since = candidate.between(first, 0);
        // Requests that hang are reported only after five seconds.
        long clean = candidate
                .between(candidate.first() - REPORT_LAG, first + (since.timeouts() > 0 ? SHORTEST_WINDOW : 1)).calls();
        double share = Math.min(0.9, (double) failures(since) / Math.max(1, since.calls() + since.timeouts()));
        return Math.pow(1 - share, (double) clean) < STREAK_CHANCE / 10;
    }

    private static long failures(CallCounts counts) {
        return Stream.of(Failure.values()).mapToLong(failure -> failure.hits(counts)).sum();
    }

    private Judgement failures() {
        if (candidate.spans().isEmpty()) {
            return Judgement.NO_REQUESTS;
        }
        long whole = candidate.first();
        Judgement worst = summary().orWorse(window(whole, Kind.FAILING_FROM_THE_START));
        for (long window = SHORTEST_WINDOW; window < whole; window *= 2) {
            worst = worst.orWorse(window(window, Kind.FAILING));
        }
        return worst;
    }

    private Judgement summary() {
        CallCounts all = candidate.total();
        Reference reference = reference(candidate.first());
        if (all.calls() < MIN_REQUESTS) {
            boolean neverSucceeded = all.errors() > 0 && all.errors() == all.calls()
                    && reference.all.calls() >= MIN_REQUESTS
                    && Failure.ERROR.rate(reference.all) < 0.5;
            return neverSucceeded
                    ? new Judgement(Kind.SUSPECT, describe(Failure.ERROR, all, reference))
                    : new Judgement(Kind.NOT_JUDGED, "Too few requests: " + all.calls());
        }
        return reference.all.calls() < MIN_REQUESTS
                ? new Judgement(Kind.NOT_JUDGED, "Too few requests to compare with: " + reference.all.calls())
                : new Judgement(Kind.HEALTHY, describe(Failure.ERROR, all, reference));
    }

    private Judgement window(long length, Kind ifFailing) {
        CallCounts all = candidate.between(length, 0);
        long oldest = candidate.spans().stream().mapToLong(Traffic.Span::to).filter(age -> age <= length).max()
                .orElse(-1);
        if (oldest < 0) {
            return Judgement.NO_REQUESTS;
        }
        long middle = (oldest + candidate.last()) / 2;
        List<CallCounts> halves = List.of(candidate.between(oldest, middle), candidate.between(middle, 0));
        Reference reference = reference(length);
        // An ejected candidate may have served only during an outage that is a small part of the window.
        CallCounts meanwhile = baseline
                .sum(span -> span.to() <= oldest + REPORT_LAG / 2 && span.from() >= candidate.last() - REPORT_LAG / 2);
        Judgement worst = Judgement.NO_REQUESTS;
        for (Failure failure : Failure.values()) {
            double allowed = failure.allowed(Math.max(reference.worstRate(failure), failure.rate(meanwhile)),
                    limits.errorIncrease());
            double halfway = (failure.rate(all) + allowed) / 2;
            boolean settled = oldest >= REPORT_LAG || (failure == Failure.TIMEOUT && hangsAlone(oldest));
            if (settled && limits.isSurelyExceeded(failure, all, reference.all)
                    && failure.lowerBound(all) > allowed
                    && halves.stream().allMatch(half -> failure.rate(half) >= halfway)) {
                return new Judgement(failure == Failure.CLIENT_ERROR && ifFailing == Kind.FAILING_FROM_THE_START
                        ? Kind.REJECTING_FROM_THE_START
                        : ifFailing,
                        describe(failure, all, reference));
            }
            if (isSuspect(failure, all, reference.all)) {
                worst = new Judgement(Kind.SUSPECT, describe(failure, all, reference));
            }
        }
        return worst;
    }

    /**
     * Returns whether the candidate had stopped responding before its timeouts of that age, while the baseline still responds.
     * A shared dependency would have silenced both by then, so there is no need to wait for the baseline's timeouts.
     */
    private boolean hangsAlone(long age) {
        return age >= REPORT_PERIOD && candidate.first() > age + REPORT_LAG
                && candidate.between(age + REPORT_LAG, age).calls() == 0
                && baseline.since(age + REPORT_PERIOD).total().calls() >= MIN_REQUESTS;
    }

    /** An ordinary test at three standard deviations. It only delays a step, so an occasional false alarm is cheap. */
    private boolean isSuspect(Failure failure, CallCounts counts, CallCounts reference) {
        long hits = failure.hits(counts);
        if (hits < MIN_FAILURES) {
            return false;
        }
        long others = failure.trials(reference);
        if (others < MIN_REQUESTS) {
            return failure == Failure.ERROR && failure.rate(counts) > 0.5 + failure.rate(reference) / 2;
        }
        return failure.rate(counts) > failure.allowed(failure.rate(reference), limits.errorIncrease())
                + Failure.chance(hits + failure.hits(reference), failure.trials(counts), others);
    }

    private Reference reference(long window) {
        long middle = Math.max(window / 2, Math.min(candidate.last(), window));
        CallCounts newer = baseline.between(middle, 0);
        if (!newer.isEmpty()) {
            return new Reference(baseline.between(window, 0),
                    List.of(baseline.between(window, middle), newer, baseline.between(REPORT_LAG, 0)),
                    "on the other instances");
        }
        long last = baseline.spans().isEmpty() ? 0 : baseline.last();
        // An outage that began a second before the change hardly shows in ten seconds.
        CallCounts lastReport = baseline.between(last, 0);
        return new Reference(TimeBefore.of(baseline, last, limits),
                List.of(baseline.between(last + TimeBefore.JUST_BEFORE, 0),
                        lastReport.errors() < MIN_FAILURES ? CallCounts.NONE : lastReport),
                "before");
    }

    private static String describe(Failure failure, CallCounts counts, Reference reference) {
        return failure.describe(counts, reference.all) + " " + reference.name;
    }

    /** Callers and proxies stop calling an instance that keeps failing, which leaves too few requests for a rate. */
    private Judgement ejections() {
        Judgement worst = Judgement.NO_REQUESTS;
        for (Traffic.Streak streak : candidate.streaks()) {
            long from = streak.failed() + REPORT_LAG;
            CallCounts meanwhile = baseline.between(from, 0);
            long othersFailed = baseline
                    .sum(span -> span.to() <= from && span.from() >= streak.failed() - REPORT_LAG).errors();
            boolean ejected = streak.failed() - streak.heard() >= REPORT_LAG && othersFailed < streak.length()
                    && Math.pow(Failure.ERROR.upperBound(meanwhile), streak.length())
                            * candidate.total().calls() < STREAK_CHANCE;
            if (ejected || Failure.ERROR.rate(meanwhile) < 0.5) {
                worst = worst.orWorse(new Judgement(ejected ? Kind.FAILING : Kind.SUSPECT,
                        "Instance " + streak.instance() + " failed its last " + streak.length() + " requests"
                                + (ejected ? ", and gets no more" : "") + ". The other instances failed "
                                + meanwhile.errors() + " of " + meanwhile.calls() + " meanwhile"));
            }
        }
        return worst;
    }

    private Judgement restarts() {
        List<Traffic.Start> starts = candidate.startsOfOneInstance();
        if (starts.size() < 2) {
            return Judgement.NO_REQUESTS;
        }
        LongSummaryStatistics ages = starts.stream().mapToLong(Traffic.Start::age).summaryStatistics();
        boolean alone = baseline.since(ages.getMax() + REPORT_LAG).startsOfOneInstance().size() < 2;
        if (!alone || (starts.size() < CRASH_LOOP_STARTS && ages.getMin() > AFTER_RESTART)) {
            return Judgement.NO_REQUESTS;
        }
        return new Judgement(starts.size() < CRASH_LOOP_STARTS ? Kind.SUSPECT : Kind.FAILING,
                "Instance " + starts.getFirst().instance() + " has started or recovered " + starts.size() + " times");
    }

    /** Returns whether both sides have enough requests after the candidate's warm-up to compare their latencies. */
    public static boolean comparesLatency(Limits limits, Evidence evidence) {
        return new Analysis(limits, evidence).comparesLatency();
    }

    private boolean comparesLatency() {
        long warm = warmFor();
        return warm > 0 && candidate.since(warm).between(warm / 2, 0).calls() >= MIN_REQUESTS
                && reference(warm).all.calls() >= MIN_REQUESTS;
    }

    /** Returns for how long all instances of the candidate have been warm. */
    private long warmFor() {
        return candidate.starts().stream().mapToLong(Traffic.Start::age).reduce(candidate.first(), Math::min)
                - limits.warmUp().toMillis();
    }

    private Judgement latency() {
        if (!comparesLatency()) {
            return Judgement.NO_REQUESTS;
        }
        long warm = warmFor();
        CallCounts newer = candidate.since(warm).between(warm / 2, 0);
        Reference reference = reference(warm);
        List<CallCounts> references = Stream.concat(Stream.of(reference.all), reference.parts.stream()).toList();
        if (!references.stream()
                .allMatch(one -> one.calls() == 0 || limits.isApparentlySlower(newer, one))) {
            return Judgement.NO_REQUESTS;
        }
        boolean sure = warm >= Math.max(limits.warmUp().toMillis(), SHORTEST_WINDOW)
                && limits.isSurelySlower(newer, reference.all)
                && limits.isApparentlySlower(candidate.between(candidate.last() + SHORTEST_WINDOW, 0), reference.all);
        return new Judgement(sure ? Kind.SLOW : Kind.SUSPECT,
                describeLatency(newer, reference.all) + " " + reference.name);
    }

    /** Returns a text such as "The 95th percentile is 256 ms, against 16 ms". */
    public static String describeLatency(CallCounts candidate, CallCounts baseline) {
        return "The 95th percentile of the latency is " + Math.round(candidate.summary().p95Millis()) + " ms, against "
                + Math.round(baseline.summary().p95Millis()) + " ms";
    }
}
