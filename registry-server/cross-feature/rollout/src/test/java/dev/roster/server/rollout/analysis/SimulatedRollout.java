package dev.roster.server.rollout.analysis;

import dev.roster.routing.LatencyBuckets;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A gray release of one service, second by second, with the real log and analysis. Unlike real instances, these report
 * every second from the start, and callers eject only the candidate.
 */
final class SimulatedRollout {
    static final ServiceKey ORDERS = new ServiceKey(NamespaceName.DEFAULT, new ServiceName("orders"));
    static final ItemKey ITEM = new ItemKey(NamespaceName.DEFAULT, new ItemName("orders"));

    private static final int SECONDS_BEFORE = 20;
    private static final int EJECTION_SECONDS = 30;

    /** What an instance does with the requests of one second. */
    record Behavior(double requests, double errors, double clientErrors, double timeouts, double millis) {

        static Behavior healthy(double requests) {
            return new Behavior(requests, 0, 0, 0, 10);
        }
    }

    /** The first verdict that failed it, or the last one. */
    record Outcome(int second, Judgement judgement) {}

    private final RequestLog log = new RequestLog();
    private final SplittableRandom random;
    private final boolean ejects;
    private int secondsBefore = SECONDS_BEFORE;

    SimulatedRollout(SplittableRandom random, boolean ejects) {
        this.random = random;
        this.ejects = ejects;
    }

    SimulatedRollout withPast(int seconds) {
        secondsBefore = seconds;
        return this;
    }

    /** The functions take the second since the change, which is negative before it. */
    Outcome run(int seconds, int others, IntFunction<Behavior> candidate, IntFunction<Behavior> baseline) {
        List<Instance> instances = IntStream.rangeClosed(0, others).mapToObj(Instance::new)
                .sorted(Comparator.comparingInt(one -> one.phase)).toList();
        Judgement last = Judgement.NO_REQUESTS;
        for (int second = -secondsBefore; second < seconds; second++) {
            long now = 1_000_000 + second * 1000L;
            int leaderPhase = random.nextInt(1000);
            boolean judged = second < 0;
            for (Instance instance : instances) {
                if (!judged && instance.phase > leaderPhase) {
                    last = judge(seconds, now + leaderPhase);
                    judged = true;
                }
                boolean changed = instance.number == 0 && second >= 0;
                instance.report(changed ? candidate.apply(second) : baseline.apply(second), changed, second, now);
            }
            last = judged ? last : judge(seconds, now + leaderPhase);
            if (last.failed()) {
                return new Outcome(second, last);
            }
        }
        return new Outcome(seconds, last);
    }

    private Judgement judge(int seconds, long now) {
        return Analysis.of(Limits.of(Duration.ofSeconds(seconds)), log.of(new Change.Gray(ITEM, 2), ORDERS, now));
    }

    private final class Instance {
        final int number;
        final int phase = random.nextInt(1000);
        int streak;
        int ejectedUntil = Integer.MIN_VALUE;

        Instance(int number) {
            this.number = number;
        }

        void report(Behavior behavior, boolean changed, int second, long now) {
            Integer[] latencies = new Integer[LatencyBuckets.COUNT];
            Arrays.fill(latencies, 0);
            int errors = 0;
            int clientErrors = 0;
            int timeouts = 0;
            for (double at = random.nextExponential(); at < behavior.requests
                    && second >= ejectedUntil; at += random.nextExponential()) {
                if (random.nextDouble() < behavior.timeouts) {
                    timeouts++;
                    continue;
                }
                latencies[LatencyBuckets.of(behavior.millis * Math.exp(random.nextGaussian() / 2))]++;
                boolean failed = random.nextDouble() < behavior.errors;
                errors += failed ? 1 : 0;
                clientErrors += !failed && random.nextDouble() < behavior.clientErrors ? 1 : 0;
                streak = failed ? streak + 1 : 0;
                if (ejects && changed && streak >= 5) {
                    ejectedUntil = second + EJECTION_SECONDS;
                }
            }
            log.add("orders", ORDERS, new ServedReport("orders-" + number, null,
                    new Cohort("1", Map.of(ITEM, changed ? 2L : 1L), Set.of()), Duration.ofSeconds(1),
                    CallCounts.of("", errors, clientErrors, timeouts, List.of(latencies)), streak), now + phase, true);
        }
    }
}
