package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.server.fixture.Callers;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissingServiceExchangeTest extends TwoMembers {

    private void report(Map<String, Integer> withoutInstance) {
        a.statistics.report(EDITOR, WEB, new CallReportRequest(List.of(), withoutInstance));
        a.exchange.round();
    }

    private List<String> issues(Caller caller) {
        b.exchange.round();
        return b.survey.byNeed(caller, SHOP).stream().map(ServiceHealth::concern).filter(Objects::nonNull)
                .map(issue -> issue.text()).toList();
    }

    @Test
    void everyMemberReportsAMissingServiceUntilTheCallsStop() {
        report(Map.of("vets", 6, "no service", 1));
        local.pass(Duration.ofMinutes(4));
        report(Map.of("vets", 1));
        local.pass(Duration.ofMinutes(4));

        assertThat(issues(EDITOR)).containsExactly("it has no instance, and is called by web");

        a.exchange.round();
        local.pass(Duration.ofMinutes(2));

        assertThat(issues(EDITOR)).isEmpty();
    }

    @Test
    void callsWithoutAnInstanceAreErrorsOfTheDependencyAndOfNoVersion() {
        a.report("1", 10, 0);
        report(Map.of("orders", 5));
        local.pass(Duration.ofSeconds(2));

        assertThat(b.statistics.rates(EDITOR, SHOP).edges())
                .isEqualTo(Map.of(new CallStatistics.Edge("web", "orders"), new CallStatistics.Rate(15, 5)));
        assertThat(b.statistics.of(EDITOR, ORDERS).versions()).singleElement()
                .satisfies(version -> assertThat(version.total().errors()).isZero());
        assertThat(issues(EDITOR)).isEmpty();
    }

    @Test
    void aCallerMustBeAllowedToReadBothServices() {
        report(Map.of("vets", 1));

        assertThat(issues(Callers.reading(AccessScope.Kind.SERVICES, "vets"))).isEmpty();
        assertThat(issues(Callers.reading(AccessScope.Kind.SERVICES, "web"))).isEmpty();
    }

    @Test
    void keepsALimitedNumberAndHasRoomAgainLater() {
        report(IntStream.range(0, 1000).boxed().collect(Collectors.toMap(i -> "s" + i, _ -> 1)));
        report(Map.of("vets", 1));
        assertThat(issues(EDITOR)).hasSize(1000);

        local.pass(Duration.ofMinutes(6));
        a.exchange.round();
        b.exchange.round();
        report(Map.of("vets", 1));

        assertThat(issues(EDITOR)).hasSize(1);
        assertThatThrownBy(() -> report(Map.of("vets", 0))).hasMessageContaining("withoutInstance");
    }
}
