package dev.roster.server.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BodyBudgetTest {
    private static final int MB = 1024 * 1024;

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final BodyBudget budget = new BodyBudget(16 * MB, meters);

    private BodyBudget.Portion take(String holder, long bytes, boolean isSmall) {
        BodyBudget.Portion portion = budget.portion();
        portion.take(holder, bytes, isSmall);
        return portion;
    }

    @Test
    void leavesHalfToOthers() {
        BodyBudget.Portion first = take("a", 6 * MB, false);

        assertThatThrownBy(() -> take("a", 2 * MB, false)).isInstanceOfSatisfying(ProblemException.class,
                e -> assertThat(e.report().kind()).isEqualTo(ProblemKind.OVERLOADED));
        BodyBudget.Portion other = take("b", 6 * MB, false);
        assertThat(meters.get("roster.bodies.memory").gauge().value()).isEqualTo(12 * MB);
        assertThat(meters.get("roster.bodies.refused").counter().count()).isEqualTo(1);

        first.close();
        first.close();
        other.close();
        assertThat(budget.taken()).isZero();
    }

    @Test
    void takesABodyAloneThatIsMoreThanHalf() {
        take("a", 13 * MB, false).close();

        assertThat(budget.taken()).isZero();
    }

    @Test
    void keepsAPartForSmallBodies() {
        List<BodyBudget.Portion> all = new ArrayList<>(List.of(take("a", 7 * MB, false), take("b", 7 * MB, false)));

        for (int i = 0; i < 16; i++) {
            all.add(take("a", BodyBudget.SMALL_BYTES * 4, true));
        }
        assertThatThrownBy(() -> take("a", BodyBudget.SMALL_BYTES * 4, true)).isInstanceOf(ProblemException.class);
        all.add(take("c", BodyBudget.SMALL_BYTES * 4, true));

        all.forEach(BodyBudget.Portion::close);
        assertThat(budget.taken()).isZero();
    }
}
