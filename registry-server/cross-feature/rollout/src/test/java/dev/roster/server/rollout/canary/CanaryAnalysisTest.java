package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.canary.CanaryReason;
import dev.roster.routing.CanaryPlan;
import dev.roster.server.rollout.analysis.CallCounts;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CanaryAnalysisTest {
    private static final long SEED = Long.getLong("roster.seed", 39);

    private final SplittableRandom random = new SplittableRandom(SEED);

    @ParameterizedTest
    @ValueSource(doubles = {0.01, 0.1, 0.5})
    void equalVersionsSurviveRepeatedLooksThatFoolAnOrdinaryTest(double errorRate) {
        int rolledBack = 0;
        int fooled = 0;
        for (int run = 0; run < 200; run++) {
            StepSample sample = StepSample.EMPTY;
            boolean failed = false;
            boolean significant = false;
            for (int look = 0; look < 100; look++) {
                sample = sample.plus(second(errorRate, errorRate));
                failed |= CanaryAnalysis.judge(plan(0), sample, true).reason() == CanaryReason.ERRORS;
                double expected = sample.canary().calls() * errorRate;
                significant |= sample.canary().errors() - expected > 1.645 * Math.sqrt(expected * (1 - errorRate));
            }
            rolledBack += failed ? 1 : 0;
            fooled += significant ? 1 : 0;
        }

        assertThat(rolledBack).as("seed %d", SEED).isZero();
        assertThat(fooled).as("a z-test at 5 percent, seed %d", SEED).isGreaterThan(30);
    }

    @Test
    void aVersionWith20PercentErrorsFailsFewCalls() {
        long[] failures = LongStream.range(0, 1000).map(_ -> {
            StepSample sample = StepSample.EMPTY;
            while (CanaryAnalysis.judge(plan(1), sample, true).reason() != CanaryReason.ERRORS
                    && sample.canary().calls() < 1000) {
                sample = sample.plus(second(0.2, 0));
            }
            return sample.canary().errors();
        }).sorted().toArray();

        assertThat(failures[500]).as("median, seed %d", SEED).isLessThanOrEqualTo(10);
        assertThat(failures[999]).as("maximum, seed %d", SEED).isLessThanOrEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource({"0,0,8,1000,0,8,300,TOO_FEW_CALLS", "199,0,8,1000,0,8,300,TOO_FEW_CALLS",
            "500,500,8,0,0,8,300,TOO_FEW_CALLS", "200,0,8,4000,0,8,299,INTERVAL", "200,1,8,4000,0,8,300,PASSED",
            "200,4,8,4000,0,8,300,INCONCLUSIVE", "5000,150,8,95000,0,8,300,ERRORS", "3,3,8,100,0,8,1,TOO_FEW_CALLS",
            "10,10,8,200,0,8,1,ERRORS", "200,100,8,4000,2000,8,300,PASSED", "200,0,300,4000,0,64,59,INTERVAL",
            "200,0,300,4000,0,64,60,LATENCY", "200,0,128,4000,0,64,300,PASSED", "200,0,16,4000,0,1,300,PASSED"})
    void judgesAStep(int calls, int errors, int millis, int baselineCalls, int baselineErrors, int baselineMillis,
            int seconds, CanaryReason expected) {
        StepSample sample = new StepSample(counts(calls, errors, millis),
                counts(baselineCalls, baselineErrors, baselineMillis), Duration.ofSeconds(seconds), true);

        assertThat(CanaryAnalysis.judge(plan(1), sample, true).reason()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"60,INTERVAL", "180,LATENCY"})
    void aSlowQuarterFailsAStepOnceNoWarmUpExplainsIt(int seconds, CanaryReason expected) {
        StepSample sample = new StepSample(counts(750, 0, 8).plus(counts(250, 0, 300)), counts(4000, 0, 8),
                Duration.ofSeconds(seconds), true);

        assertThat(CanaryAnalysis.judge(plan(1), sample, true).reason()).isEqualTo(expected);
    }

    @Test
    void aLimitThatIsFinerThanTheBucketsStillHoldsASlowerVersion() {
        CanaryPlan strict = new CanaryPlan("2", null, List.of(5), Duration.ofMinutes(5), null, 200, 1, 1.1);
        StepSample sample = new StepSample(counts(200, 0, 1330), counts(200, 0, 730), Duration.ofMinutes(5), true);

        assertThat(CanaryAnalysis.judge(strict, sample, true).reason()).isEqualTo(CanaryReason.INCONCLUSIVE);
    }

    /** One second of 100 calls, 5 of them to the canary. */
    private StepSample second(double canaryRate, double baselineRate) {
        return new StepSample(draw(5, canaryRate), draw(95, baselineRate), Duration.ZERO, true);
    }

    private CallCounts draw(int calls, double errorRate) {
        return counts(calls, (int) random.doubles(calls).filter(value -> value < errorRate).count(), 1);
    }

    private static CallCounts counts(int calls, int errors, int millis) {
        return CallCounts.of("", errors, 0, 0, TwoMembers.latencies(calls, millis));
    }

    private static CanaryPlan plan(double maxErrorIncrease) {
        return new CanaryPlan("2", null, List.of(5), Duration.ofMinutes(5), null, 200, maxErrorIncrease, 2);
    }
}
