package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.canary.CallSummary;
import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.server.cluster.NoPeers;
import dev.roster.server.fixture.Callers;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.CallCounts;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestHistoryTest extends TwoMembers {

    private void serve(Member member, int seconds, int errors) {
        for (int i = 0; i < seconds; i++) {
            member.serve("1", 1, 100, errors, 8);
            member.history.send();
            local.pass(Duration.ofSeconds(1));
        }
    }

    private static long requests(Member member) {
        return member.history.charts(EDITOR, ORDERS).day().points().stream().mapToLong(CallSummary::calls).sum();
    }

    private Instant onset(Member member) {
        return member.history.failing(SHOP).get(ORDERS).onset();
    }

    @Test
    void theChartAndTheOnsetSurviveARollingRestart() {
        serve(a, 20, 0);
        Instant broken = local.clock.instant();
        serve(b, 10, 100);

        Member newA = new Member("a", "b");
        newA.history.maintain();
        serve(newA, 1, 100);
        Member newB = new Member("b", "a");
        newB.history.maintain();
        serve(newB, 1, 100);
        down.add("a");

        assertThat(requests(newB)).isEqualTo(3200);
        assertThat(onset(newB)).isEqualTo(broken);
    }

    @Test
    void silentServicesMakeRoomForNewOnes() {
        RequestHistory small = new RequestHistory(new NoPeers(), _ -> true, 64 << 20, local.clock);
        CallCounts counts = CallCounts.of("", 0, 0, 0, List.of(10));
        for (int i = 0; i < 1200; i++) {
            small.called(WEB, new ServiceKey(SHOP, new ServiceName("preview-" + i)), counts);
            small.send();
        }
        small.called(WEB, ORDERS, counts);
        small.send();
        assertThat(small.rate(ORDERS)).as("while it is full").isEmpty();

        local.pass(Duration.ofMinutes(6));
        small.maintain();
        for (int i = 0; i < 30; i++) {
            small.called(WEB, new ServiceKey(SHOP, new ServiceName("new-" + i)), counts);
        }
        small.send();
        small.called(WEB, ORDERS, counts);
        small.send();

        assertThat(small.rate(ORDERS)).isPresent();
    }

    @Test
    void anOutageSoonAfterAnotherHasItsOwnOnset() {
        serve(a, 20, 0);
        serve(a, 10, 100);
        serve(a, 6, 0);
        Instant second = local.clock.instant();
        serve(a, 6, 30);

        assertThat(onset(a)).isEqualTo(second);
    }

    @Test
    void anInstanceThatGetsNoMoreRequestsHasStoppedFailing() {
        Instant failed = local.clock.instant();
        for (int second = 0; second < 20; second++) {
            a.serve("1", 1, second == 0 ? 10 : 0, second == 0 ? 10 : 0, 1);
            a.history.send();
            local.pass(Duration.ofSeconds(1));
        }

        assertThat(a.history.recent(ORDERS).instances().get("1-1").getLast().to()).isEqualTo(failed);
    }

    @Test
    void timeWithoutReportsIsAGapAndADayLaterAllIsForgotten() {
        serve(a, 1, 0);
        local.pass(Duration.ofMinutes(30).minusSeconds(1));
        assertThat(b.history.rate(ORDERS)).isEmpty();
        serve(a, 1, 7);

        assertThat(b.history.charts(EDITOR, ORDERS).day().points()).hasSize(144).endsWith(new CallSummary(100, 0, 8),
                new CallSummary(0, 0, 0), new CallSummary(0, 0, 0), new CallSummary(100, 7, 8));
        local.pass(Duration.ofHours(24));
        assertThat(requests(b)).isZero();
    }

    @Test
    void aRequestThatBothSidesReportCountsOnceWithTheErrorsThatOnlyCallersSee() {
        b.report("1", 90, 40);
        b.history.send();
        serve(a, 1, 0);

        assertThat(a.history.charts(EDITOR, ORDERS).day().points()).contains(new CallSummary(100, 40, 8));
        assertThat(a.history.failing(SHOP)).as("the word of one caller").isEmpty();
        b.statistics.report(EDITOR, new ServiceKey(SHOP, new ServiceName("app")),
                new CallReportRequest(List.of(new CallCountRequest("orders", "1", 40, List.of(90)))));
        b.history.send();
        assertThat(a.history.failing(SHOP)).containsOnlyKeys(ORDERS);
        assertThat(a.history.uses(WEB).services()).containsExactly(ORDERS);
    }

    @Test
    void aShortBurstIsNoFindingAndAnOutageEndsWithItsErrors() {
        serve(a, 20, 1);
        serve(a, 1, 50);
        assertThat(b.history.failing(SHOP)).isEmpty();
        serve(a, 20, 0);
        serve(a, 3, 100);
        assertThat(b.history.failing(SHOP).get(ORDERS)).extracting("percentBefore", "percent").containsExactly(0.0,
                100.0);
        Instant during = local.clock.instant();
        assertThat(b.history.hasRecoveredSince(ORDERS, during)).isFalse();
        serve(a, 18, 0);
        assertThat(b.history.hasRecoveredSince(ORDERS, during)).isTrue();
        assertThat(b.history.failing(SHOP)).isEmpty();
    }

    @Test
    void anOutageOnTopOfSteadyErrorsHasItsOwnOnset() {
        serve(a, 60, 12);
        Instant broken = local.clock.instant();
        serve(a, 3, 100);

        assertThat(onset(b)).isEqualTo(broken);
        assertThat(b.history.failing(SHOP).get(ORDERS).percentBefore()).isEqualTo(12.0);
    }

    @ParameterizedTest
    @CsvSource({"50, 50, 8, true", "5, 0, 8, false", "50, 50, 20000, false"})
    void requestsThatHangFailButLongJobsDoNot(int timeouts, int completed, int millis, boolean fails) {
        a.served.report(Callers.of(Role.APPLICATION), ORDERS,
                new RequestReportRequest("1", null, "1", Map.of(), null, Duration.ofSeconds(1), 0, 0,
                        timeouts, 0, latencies(completed, millis)));
        a.history.send();

        assertThat(b.history.failing(SHOP).containsKey(ORDERS)).isEqualTo(fails);
    }

    @ParameterizedTest
    @CsvSource({"4", "30"})
    void theFirstErrorsOfAnOutageAreNotTheRateBeforeIt(int errors) {
        serve(a, 20, 0);
        serve(a, 1, errors);
        serve(a, 3, 100);

        assertThat(b.history.failing(SHOP).get(ORDERS).percentBefore()).isZero();
    }
}
