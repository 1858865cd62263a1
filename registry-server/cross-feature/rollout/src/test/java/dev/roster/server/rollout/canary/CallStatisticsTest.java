package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.canary.CallSummary;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.CallCounts;
import dev.roster.server.store.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallStatisticsTest extends TwoMembers {

    @Test
    void sumsTheMembersAndStoresNothing() {
        Revision before = local.store.view().revision();
        a.report("1", 100, 1);
        b.report("1", 50, 2);
        assertThat(local.store.view().revision()).isEqualTo(before);

        local.pass(Duration.ofSeconds(30));
        assertThat(a.statistics.of(EDITOR, ORDERS).versions().getFirst().points())
                .endsWith(new CallSummary(150, 3, 1), new CallSummary(0, 0, 0));
        assertThat(a.statistics.rates(EDITOR, SHOP).edges())
                .isEqualTo(Map.of(new CallStatistics.Edge("web", "orders"), new CallStatistics.Rate(150, 3)));

        local.pass(Duration.ofSeconds(32));
        down.add("b");
        assertThat(a.statistics.rates(EDITOR, SHOP)).isEqualTo(new CallStatistics.Rates(Map.of(), true, List.of("b")));
    }

    @Test
    void saysWhenALimitHasDroppedCountsAndRecovers() {
        IntStream.range(0, 20).forEach(version -> a.report("v" + version, 1, 0));
        assertThat(b.statistics.of(EDITOR, ORDERS).versions()).hasSize(8);
        assertThat(b.statistics.of(EDITOR, ORDERS).complete()).isFalse();

        local.pass(Duration.ofMinutes(16));
        a.statistics.expire();
        a.report("new", 1, 0);
        assertThat(b.statistics.of(EDITOR, ORDERS).versions()).hasSize(1);
        assertThat(b.statistics.of(EDITOR, ORDERS).complete()).isTrue();
    }

    @Test
    void oneNamespaceGetsHalfOfTheSeries() {
        CallSeries series = new CallSeries(Duration.ofSeconds(1), 1, 10, 4);

        assertThat(Stream.of("x", "y", "z").map(name -> {
            ServiceKey service = new ServiceKey(new NamespaceName(name), ORDERS.name());
            List.of("1", "2", "3").forEach(label -> series.add(service, label, Instant.EPOCH, CallCounts.NONE));
            return series.points(service).size();
        })).containsExactly(2, 2, 0);
    }

    @Test
    void countsNothingOfAnInvalidReportOrAnUnknownService() {
        assertThatThrownBy(() -> a.statistics.report(EDITOR, WEB, new CallReportRequest(List.of(
                new CallCountRequest("orders", "1", 0, List.of(5)),
                new CallCountRequest("orders", "2", 6, List.of(5))))))
                .hasMessageContaining("calls.errors");
        a.statistics.report(EDITOR, ORDERS,
                new CallReportRequest(List.of(new CallCountRequest("web", "1", 0, List.of(5)))));

        assertThat(a.statistics.of(EDITOR, ORDERS).versions()).isEmpty();
        assertThat(a.statistics.of(EDITOR, WEB).versions()).isEmpty();
    }
}
