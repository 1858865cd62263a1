package dev.roster.server.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A caller that has ejected an instance before its gray release tries it again with one request at a time. */
class EjectedCandidateTest {
    private final CohortHistory candidate = new CohortHistory();
    private final CohortHistory others = new CohortHistory();
    private long now;

    @Test
    void oneFailedTrialHoldsTheStepAndTwoFailIt() {
        assertThat(afterTrial(1)).isEqualTo(Judgement.Kind.SUSPECT);
        assertThat(afterTrial(2)).isEqualTo(Judgement.Kind.FAILING);
    }

    @Test
    void aSuccessReleasesTheStep() {
        afterTrial(1);
        assertThat(afterTrial(0)).isEqualTo(Judgement.Kind.NOT_JUDGED);
    }

    /** One request, and then half a minute in which the others serve all. */
    private Judgement.Kind afterTrial(int consecutiveErrors) {
        for (int second = 0; second < 30; second++) {
            now += 1000;
            report(candidate, second == 0 ? 1 : 0, consecutiveErrors);
            report(others, 50, 0);
        }
        return Analysis.of(Limits.of(Duration.ofMinutes(1)), new Evidence(candidate.traffic(now), others.traffic(now)))
                .kind();
    }

    private void report(CohortHistory history, int requests, int consecutiveErrors) {
        history.add(new ServedReport("1", null, new Cohort("1", Map.of(), Set.of()), Duration.ofSeconds(1),
                CallCounts.of("", consecutiveErrors > 0 ? requests : 0, 0, 0, List.of(requests)), consecutiveErrors),
                now, true);
    }
}
