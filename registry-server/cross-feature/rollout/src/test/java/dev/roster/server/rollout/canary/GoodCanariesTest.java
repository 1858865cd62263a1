package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.routing.LatencyBuckets;
import dev.roster.server.fixture.Callers;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** False alarms of canaries, from the reports of a caller and of the instances to the driver's verdict. */
class GoodCanariesTest {
    private static final long SEED = Long.getLong("roster.seed", 1);
    private static final int CANARIES = 1000;
    private static final int SECONDS = 120;

    @Test
    void goodCanariesAreRarelyRolledBack() {
        SplittableRandom random = new SplittableRandom(SEED);
        List<String> rolledBack = new ArrayList<>();
        int promoted = 0;
        for (int run = 0; run < CANARIES; run++) {
            SimulatedCanary canary = new SimulatedCanary(random.split());
            CanaryStatus status = canary.run();
            promoted += status.phase() == CanaryPhase.PROMOTED ? 1 : 0;
            if (status.phase() == CanaryPhase.ROLLED_BACK) {
                rolledBack.add(canary.conditions + ": " + status.analysis().message());
            }
        }

        System.out.printf("Seed %d: of %d good canaries, %d were rolled back, and %d promoted within %d s%n", SEED,
                CANARIES, rolledBack.size(), promoted, SECONDS);
        assertThat(rolledBack).as("seed %d", SEED).hasSizeLessThanOrEqualTo(CANARIES / 100);
        assertThat(promoted).as("promoted, seed %d", SEED).isGreaterThan(CANARIES / 2);
    }

    /**
     * Times are seconds since the canary's first request.
     *
     * @param starter whether the instances report too. Only then may they be distant, which a caller takes for slowness
     * @param distance what the way to the canary's zone adds for the caller, in milliseconds
     * @param severity the share of both sides' requests that fail or hang while a dependency is down
     */
    private record Conditions(int percent, double requests, double errors, double clientErrors, double millis,
            boolean starter, double distance, int warmUp, int burst, int outage, int length, double severity,
            boolean hangs) {}

    /**
     * A step of one minute. Unlike real requests, these end in the second in which they began, and each side reports as one
     * instance. The baseline's instance or the canary's reports after the leader's round.
     */
    private static final class SimulatedCanary extends Deployments {
        private static final Caller APPLICATION = Callers.of(Role.APPLICATION);
        private static final double TIMEOUT_MILLIS = 2000;

        final Conditions conditions;
        private final SplittableRandom random;

        SimulatedCanary(SplittableRandom random) {
            this.random = random;
            boolean starter = random.nextInt(4) > 0;
            conditions = new Conditions((int) pick(5, 25, 50), pick(20, 50, 200), pick(0, 0.001, 0.01, 0.05),
                    pick(0, 0.02, 0.3), pick(2, 20, 200), starter, starter ? pick(0, 50, 300) : 0, random.nextInt(40),
                    random.nextInt(60), random.nextBoolean() ? random.nextInt(-5, 60) : SECONDS, random.nextInt(1, 30),
                    pick(0.1, 0.5, 1), random.nextInt(4) == 0);
        }

        private double pick(double... values) {
            return values[random.nextInt(values.length)];
        }

        CanaryStatus run() {
            try (local) {
                scale("1", 1);
                publish("canary: {version: '2', interval: 1m, steps: [" + conditions.percent + "]}");
                leader.driver.round();
                scale("2", 1);
                List<Side> sides = Arrays.asList(new Side(false), new Side(true));
                Collections.shuffle(sides, random);
                for (int second = 0; second < SECONDS && CanaryState.runs(local.store.view(), ORDERS); second++) {
                    local.pass(Duration.ofMillis(500));
                    CallCountRequest early = sides.getFirst().serve(second, a);
                    leader.driver.round();
                    local.pass(Duration.ofMillis(500));
                    b.statistics.report(APPLICATION, WEB,
                            new CallReportRequest(Stream.of(early, sides.getLast().serve(second, b))
                                    .filter(one -> Collections.max(one.latencies()) > 0).toList()));
                }
                return status();
            }
        }

        private final class Side {
            private final boolean isNew;
            private int streak;

            Side(boolean isNew) {
                this.isNew = isNew;
            }

            /** Reports one second of the instance, and returns what the caller has seen of it. */
            CallCountRequest serve(int second, Member member) {
                boolean busy = second >= conditions.burst && second < conditions.burst + 5;
                boolean down = second >= conditions.outage && second < conditions.outage + conditions.length;
                double requests = conditions.requests * (busy ? 5 : 1)
                        * (isNew ? conditions.percent : 100 - conditions.percent) / 100;
                double median = conditions.millis * (busy ? 3 : 1) * (isNew && second < conditions.warmUp ? 10 : 1);
                int[] served = new int[LatencyBuckets.COUNT];
                int[] called = new int[LatencyBuckets.COUNT];
                int errors = 0;
                int clientErrors = 0;
                int timeouts = 0;
                for (double at = random.nextExponential(); at < requests; at += random.nextExponential()) {
                    boolean affected = down && random.nextDouble() < conditions.severity;
                    if (affected && conditions.hangs) {
                        timeouts++;
                        called[LatencyBuckets.of(TIMEOUT_MILLIS)]++;
                        continue;
                    }
                    double millis = median * Math.exp(random.nextGaussian() / 2);
                    served[LatencyBuckets.of(millis)]++;
                    called[LatencyBuckets.of(millis + (isNew ? conditions.distance : 0))]++;
                    boolean failed = affected || random.nextDouble() < conditions.errors;
                    errors += failed ? 1 : 0;
                    clientErrors += !failed && random.nextDouble() < conditions.clientErrors ? 1 : 0;
                    streak = failed ? streak + 1 : 0;
                }
                String version = isNew ? "2" : "1";
                if (conditions.starter) {
                    member.served.report(APPLICATION, ORDERS, new RequestReportRequest(version + "-0", null, version,
                            Map.of(), null, Duration.ofSeconds(1), errors, clientErrors, timeouts, streak,
                            Arrays.stream(served).boxed().toList()));
                }
                return new CallCountRequest("orders", version, errors + timeouts,
                        Arrays.stream(called).boxed().toList(), clientErrors);
            }
        }
    }
}
