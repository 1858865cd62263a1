package dev.roster.server.api.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.api.wire.KeyRecords;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import dev.roster.server.web.ProblemException;
import dev.roster.server.web.ProblemKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

class AnswerBudgetTest {
    private static final KeyValue LARGE = new KeyValue(Key.of("a"), Value.of(new byte[200_000]), new Revision(1),
            new Revision(1), 1, LeaseId.NONE);

    private final AnswerBudget budget = new AnswerBudget(100_000);

    @AfterEach
    void unbind() {
        RequestContextHolder.resetRequestAttributes();
    }

    @Test
    void refusesLargeAnswersUntilOthersAreSentAndSmallOnesNever() {
        ServletRequestAttributes first = request(KeyRecords.WHOLE);

        assertThatThrownBy(() -> request(50_000)).isInstanceOfSatisfying(ProblemException.class,
                e -> assertThat(e.report().kind()).isEqualTo(ProblemKind.OVERLOADED));
        request(100);

        first.requestCompleted();
        request(KeyRecords.WHOLE);
    }

    private ServletRequestAttributes request(int valueBytes) {
        ServletRequestAttributes request = new ServletRequestAttributes(new MockHttpServletRequest());
        RequestContextHolder.setRequestAttributes(request);
        budget.take(Stream.of(LARGE), valueBytes);
        return request;
    }
}
