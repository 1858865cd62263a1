package dev.roster.server.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.rollout.analysis.Judgement.Kind;
import dev.roster.server.rollout.analysis.SimulatedRollout.Behavior;
import dev.roster.server.rollout.analysis.SimulatedRollout.Outcome;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnalysisTest {
    private static final long SEED = Long.getLong("roster.seed", 58);
    private static final int ROLLOUTS = 1000;

    private final SplittableRandom random = new SplittableRandom(SEED);

    @Test
    void goodRolloutsAreRarelyRolledBack() {
        List<Outcome> outcomes = IntStream.range(0, ROLLOUTS).mapToObj(_ -> goodRollout()).toList();
        List<Outcome> rolledBack = outcomes.stream().filter(one -> one.judgement().failed()).toList();
        long held = outcomes.stream().filter(one -> one.judgement().kind() == Kind.SUSPECT).count();
        System.out.printf("Seed %d: of %d good rollouts, %d were rolled back and %d held at the end%n", SEED, ROLLOUTS,
                rolledBack.size(), held);

        assertThat(rolledBack).as("seed %d", SEED).hasSizeLessThanOrEqualTo(ROLLOUTS / 100);
        assertThat(held).as("seed %d", SEED).isLessThanOrEqualTo(ROLLOUTS / 20);
    }

    /** Bursts, background errors, a slow warm-up, and a dependency whose failure the sides report a second apart. */
    private Outcome goodRollout() {
        double requests = pick(1, 5, 25, 50);
        double errors = pick(0, 0.001, 0.01, 0.05);
        double clientErrors = pick(0, 0.02, 0.3);
        double millis = pick(2, 20, 200);
        int warmUp = random.nextInt(40);
        int burst = random.nextInt(90);
        int outage = random.nextBoolean() ? random.nextInt(-5, 85) : 1000;
        int length = random.nextInt(1, 30);
        double severity = pick(0.1, 0.5, 1);
        boolean hangs = random.nextInt(4) == 0;
        int lag = random.nextInt(-1, 2);
        BiFunction<Integer, Double, Behavior> behavior = (second, slowdown) -> {
            boolean down = second >= outage && second < outage + length;
            boolean busy = second >= burst && second < burst + 5;
            return new Behavior(requests * (busy ? 5 : 1), down && !hangs ? severity : errors, clientErrors,
                    down && hangs ? severity : 0, millis * slowdown * (busy ? 3 : 1));
        };
        return new SimulatedRollout(random, random.nextBoolean()).run(90, random.nextInt(1, 4),
                second -> behavior.apply(second, second < warmUp ? 10.0 : 1.0),
                second -> behavior.apply(second + lag, 1.0));
    }

    private double pick(double... values) {
        return values[random.nextInt(values.length)];
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0, 10, false, 1, 0, 5", "1, 0, 0, 10, true, 1, 0, 8", "1, 0, 0, 10, false, 0, 0, 5",
            "1, 0, 0, 10, false, 1, 600, 8", "1, 0, 0, 10, true, 1, 600, 20", "0.3, 0, 0, 10, true, 1, 0, 40",
            "0.1, 0, 0, 10, false, 1, 0, 90", "0, 1, 0, 10, false, 1, 0, 5", "0, 0, 1, 10, false, 1, 0, 5",
            "0, 0, 0, 200, false, 1, 0, 62", "0, 0, 0, 200, false, 0, 0, 62"})
    void stopsABadVersion(double errors, double clientErrors, double timeouts, double millis, boolean ejects,
            int others,
            int onset, int seconds) {
        Behavior bad = new Behavior(25, errors, clientErrors, timeouts, millis);
        for (int run = 0; run < 5; run++) {
            Outcome outcome = new SimulatedRollout(random, ejects).run(onset + 120, others,
                    second -> second < onset ? Behavior.healthy(25) : bad, _ -> Behavior.healthy(25));

            assertThat(outcome.second() - onset).as("seed %d: %s", SEED, outcome).isBetween(0, seconds);
        }
    }

    @Test
    void stopsAVersionThatHangsSoonAfterItsFirstTimeouts() {
        for (int run = 0; run < 50; run++) {
            Outcome outcome = new SimulatedRollout(random, false).run(30, 1, second -> hanging(second - 1, 30, 25, 1),
                    _ -> Behavior.healthy(25));

            assertThat(outcome.second()).as("seed %d: %s", SEED, outcome).isBetween(6, 8);
        }
    }

    @Test
    void aDependencyThatHangsForBothSidesRollsNothingBack() {
        for (int run = 0; run < ROLLOUTS; run++) {
            int onset = random.nextInt(10);
            int lag = random.nextInt(3);
            int length = random.nextInt(1, 10);
            double requests = pick(1, 25, 100);
            double share = pick(0.5, 0.9, 1);
            Outcome outcome = new SimulatedRollout(random, false).run(25, random.nextInt(1, 4),
                    second -> hanging(second - onset, length, requests, share),
                    second -> hanging(second - onset - lag, length, requests, share));

            assertThat(outcome.judgement().failed()).as("seed %d, run %d: %s", SEED, run, outcome).isFalse();
        }
    }

    /** From second 0, a share of the requests hangs. They are missing at first, and time out five seconds later. */
    private static Behavior hanging(int second, int length, double requests, double share) {
        double completed = second >= 0 && second < length ? 1 - share : 1;
        double overdue = second >= 5 && second < length + 5 ? share : 0;
        return new Behavior(requests * (completed + overdue), 0, 0, overdue == 0 ? 0 : overdue / (completed + overdue),
                10);
    }

    @Test
    void silenceIsNotHealth() {
        assertThat(new SimulatedRollout(random, false).run(30, 1, _ -> Behavior.healthy(0), _ -> Behavior.healthy(25))
                .judgement())
                .isEqualTo(Judgement.NO_REQUESTS);
        assertThat(new SimulatedRollout(random, false).run(30, 1, _ -> Behavior.healthy(25), _ -> Behavior.healthy(0))
                .judgement())
                .isEqualTo(new Judgement(Kind.NOT_JUDGED, "Too few requests to compare with: 0"));
    }

    @Test
    void aTotalFailureWithoutABaselineIsHeld() {
        Outcome outcome = new SimulatedRollout(random, false).run(30, 1, _ -> new Behavior(1, 1, 0, 0, 1),
                _ -> Behavior.healthy(0));

        assertThat(outcome.judgement().kind()).as("seed %d", SEED).isEqualTo(Kind.SUSPECT);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0, 10, 180", "1, 0, 0, 10, 20", "0, 1, 0, 10, 180", "0, 0, 1, 10, 180", "0, 0, 0, 2000, 180"})
    void anOutageThatHasEndedExcusesNothing(double errors, double clientErrors, double timeouts, double millis,
            int ago) {
        Behavior outage = new Behavior(9, errors, clientErrors, timeouts, millis);
        Behavior bad = new Behavior(9, errors / 10, clientErrors / 5, timeouts / 10, Math.max(10, millis / 10));

        Outcome outcome = new SimulatedRollout(random, false).withPast(300).run(180, 0, _ -> bad,
                second -> second >= -ago - 45 && second < -ago ? outage : Behavior.healthy(9));

        assertThat(outcome.judgement().failed()).as("seed %d: %s", SEED, outcome).isTrue();
    }

    @Test
    void usualErrorsAndPausesStayInTheTimeBefore() {
        List<Judgement> verdicts = IntStream.range(0, 300).mapToObj(_ -> {
            double requests = pick(1, 9, 50);
            Behavior usual = new Behavior(requests, pick(0, 0.01, 0.05, 0.2), pick(0, 0.3), 0, 10);
            Behavior pause = new Behavior(requests, usual.errors() + pick(0, 0.3), usual.clientErrors(), 0, 200);
            int period = random.nextInt(5, 40);
            int phase = random.nextInt(period);
            IntFunction<Behavior> always = second -> Math.floorMod(second, period) == phase ? pause : usual;
            return new SimulatedRollout(random, false).withPast(300).run(90, 0, always, always).judgement();
        }).toList();

        System.out.printf("Seed %d: of 300 good changes of one instance, %d were rolled back and %d held%n", SEED,
                verdicts.stream().filter(Judgement::failed).count(),
                verdicts.stream().filter(one -> one.kind() == Kind.SUSPECT).count());
        assertThat(verdicts).as("seed %d", SEED).filteredOn(Judgement::failed).hasSizeLessThanOrEqualTo(3);
    }
}
