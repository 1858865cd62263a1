package dev.roster.server.api.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.admission.BodyBudget;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class ResponseBudgetTest {
    private final ResponseBudget budget = new ResponseBudget(new BodyBudget(1_000_000, new SimpleMeterRegistry()));

    @Test
    void refusesAReaderFurtherLargeAnswersUntilItsFirstIsSent() {
        Runnable sent = budget.take("ann", 5_000_000);

        assertThatThrownBy(() -> budget.take("ann", 50_000)).isInstanceOfSatisfying(ProblemException.class,
                e -> assertThat(e.report().kind()).isEqualTo(ProblemKind.OVERLOADED));
        budget.take("ann", ResponseBudget.SMALL_BYTES);
        budget.take("bob", 50_000);

        sent.run();
        budget.take("ann", 50_000);
    }
}
