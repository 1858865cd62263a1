package dev.roster.server.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallerQuotaTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final CallerQuota quota = new CallerQuota("streams", 2, Duration.ofSeconds(5), meters);

    @Test
    void refusesACallerThatHasItsShareAndNobodyElse() {
        quota.take("eve at 10.0.0.1");
        quota.take("eve at 10.0.0.1");

        assertThatThrownBy(() -> quota.take("eve at 10.0.0.1")).isInstanceOfSatisfying(ProblemException.class, e -> {
            assertThat(e.report().kind()).isEqualTo(ProblemKind.TOO_MANY_REQUESTS);
            assertThat(e.report().retryAfter()).isEqualTo(Duration.ofSeconds(5));
            assertThat(e.report().detail()).contains("2 streams");
        });
        assertThat(meters.get("roster.caller.refused").tag("what", "streams").counter().count()).isEqualTo(1);

        quota.take("eve at 10.0.0.2");
        quota.take("ann at 10.0.0.1");
        quota.give("eve at 10.0.0.1");
        quota.take("eve at 10.0.0.1");
    }

    @Test
    void remembersNobodyWhoHasNothing() {
        quota.take("ann");
        quota.give("ann");
        quota.give("ann");

        assertThat(quota.holders()).isZero();
    }

    @Test
    void countsRightWhenManyTakeAndGiveAtOnce() {
        CallerQuota wide = new CallerQuota("requests", 1000, Duration.ofSeconds(1), meters);

        IntStream.range(0, 10_000).parallel().forEach(i -> {
            wide.take("caller " + i % 3);
            wide.give("caller " + i % 3);
        });

        assertThat(wide.holders()).isZero();
    }

    @Test
    void tellsTheSameUserAtTwoAddressesApart() {
        assertThat(CallerQuota.holder(caller("10.0.0.1"))).isNotEqualTo(CallerQuota.holder(caller("10.0.0.2")));
    }

    private static Caller caller(String address) {
        return new Caller("ann", Role.READER, Caller.Means.PASSWORD, address, null);
    }
}
