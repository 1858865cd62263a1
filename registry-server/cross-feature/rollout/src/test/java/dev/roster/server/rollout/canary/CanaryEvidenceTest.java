package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryReason;
import dev.roster.server.fixture.Callers;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CanaryEvidenceTest extends Deployments {

    @BeforeEach
    void deploy() {
        scale("2", 2);
        publish("canary: {version: '2', steps: [50], interval: 1m}");
        leader.driver.round();
    }

    @Test
    void servedRequestsAloneRollItBackUntilItIsRestarted() {
        run(5, _ -> serve(25, 1));
        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
        assertThat(status().analysis().message())
                .matches("(\\d+) of \\1 requests failed, against 0 of \\d+ on the other instances");

        act(CanaryAction.RESTART);
        assertThat(status().analysis().verdict()).isEqualTo("not_judged");
        run(65, _ -> serve(0, 1));
        assertThat(status().phase()).isEqualTo(CanaryPhase.PROMOTED);
        assertThat(status().analysis()).isNull();
    }

    @Test
    void callersSeeARiseOfClientErrors() {
        run(2, _ -> call(25, 1));

        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
        assertThat(status().analysis().message()).contains("got a 4xx status");
    }

    @Test
    void aLateReportOfTheLastAttemptDoesNotFailARestart() {
        act(CanaryAction.ROLL_BACK);
        act(CanaryAction.RESTART);
        run(1, _ -> call(25, 1));
        run(10, _ -> call(0, 1));

        assertThat(status().analysis().verdict()).isEqualTo("healthy");
    }

    @Test
    void aQueryRollsBackAVersionWithoutRequests() {
        query("lag{job=~'$service',version=~'$version',instance=~'$host:.*'}");
        prometheus = (query, at) -> at == null
                && query.equals("lag{job=~'(orders)',version=~'(2)',instance=~'(127.0.0.1):.*'}") ? 2 : 0;
        run(2, _ -> {});

        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
        assertThat(status().analysis().message()).isEqualTo("The Prometheus query returns 2 series, against 0 before");
    }

    @Test
    void aPauseHoldsAStepUntilItIsResumed() {
        act(CanaryAction.PAUSE);
        run(70, _ -> serve(0, 1));
        assertThat(status().analysis().waitingFor()).isEqualTo("resume");
        assertThat(local.store.view().find(Key.of("canary-pauses/shop/orders")).orElseThrow().value())
                .isEqualTo(Value.of(new byte[]{1}));

        act(CanaryAction.RESUME);
        run(1, _ -> serve(0, 1));
        assertThat(status().phase()).isEqualTo(CanaryPhase.PROMOTED);
        assertThatThrownBy(() -> act(CanaryAction.PAUSE)).hasMessageContaining("has ended");
    }

    @Test
    void aPausedCanaryAdvancesByHandAndIsStillRolledBack() {
        publish("canary: {version: '2', steps: [50, 60], interval: 1m}");
        act(CanaryAction.PAUSE);
        act(CanaryAction.ADVANCE);
        assertThat(status().percent() + " " + status().analysis().waitingFor()).isEqualTo("60 resume");

        run(6, _ -> serve(25, 1));
        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
    }

    @Test
    void withoutAnInstanceOfItsBaselineItIsComparedWithThoseThatServe() {
        publish("canary: {version: '2', baseline: 'l', steps: [50], interval: 1m}");
        run(3, _ -> call(25, 1));

        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
    }

    @Test
    void aSlowWarmUpPasses() {
        run(65, second -> call(0, second < 12 ? 500 : 1));

        assertThat(status().phase()).isEqualTo(CanaryPhase.PROMOTED);
    }

    @Test
    void aDistantZonePassesIfItsInstancesAreAsFast() {
        run(65, _ -> {
            call(0, 300);
            serve(0, 1);
        });

        assertThat(status().phase()).isEqualTo(CanaryPhase.PROMOTED);
    }

    @Test
    void aCrashLoopIsRolledBackByAnyLeader() {
        run(30, second -> {
            scale("2", second % 12 == 11 ? 0 : 2);
            leader = second < 20 ? a : b;
            call(0, 1);
        });

        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
        assertThat(status().analysis().message()).endsWith("has started or recovered 3 times");
    }

    @Test
    void maintenanceIsNoRestart() {
        HostMaintenances hosts = new HostMaintenances(local.store, local.clock);
        new ServiceCatalog(local.store, local.clock, new Random(3)).register(EDITOR,
                new InstanceKey(ORDERS, new InstanceId("2-0")),
                new Registration("127.0.0.2", 80, false, Duration.ofHours(1), null, Map.of("version", "2")));
        for (int round = 0; round < 4; round++) {
            run(2, _ -> call(0, 1));
            hosts.begin(EDITOR, SHOP, "127.0.0.2", "new disk");
            run(2, _ -> call(0, 1));
            hosts.end(EDITOR, SHOP, "127.0.0.2");
        }

        assertThat(status().analysis().verdict()).isEqualTo("healthy");
    }

    @Test
    void oneCallerThatTheInstancesContradictOnlyHoldsTheStepAndTwoRollItBack() {
        publish("canary: {version: '2', steps: [40], interval: 10s}");
        run(30, _ -> {
            a.serve("1", 1, 50, 0, 1);
            b.serve("2", 1, 50, 0, 1);
            b.reportAs("billing", 20, 20);
        });
        assertThat(status().phase()).isEqualTo(CanaryPhase.RUNNING);
        assertThat(status().analysis().doubt()).startsWith("Only billing reports this");

        run(1, _ -> a.reportAs("gateway", 20, 20));

        assertThat(status().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
    }

    @Test
    void oneCallersSuccessesDoNotOutweighTheFailuresOfAnother() {
        publish("canary: {version: '2', steps: [40], interval: 10s}");
        run(30, _ -> {
            a.reportAs("billing", 20_000, 0);
            b.reportAs("gateway", 50, 50);
        });

        assertThat(status().phase()).isEqualTo(CanaryPhase.RUNNING);
    }

    @Test
    void callersDoNotPassAVersionThatHasNotServedTheirCalls() {
        publish("canary: {version: '2', steps: [40], interval: 10s}");
        run(30, _ -> {
            a.serve("1", 1, 50, 0, 1);
            b.reportAs("billing", 1000, 0);
        });

        assertThat(status().reason()).isEqualTo(CanaryReason.TOO_FEW_CALLS);
    }

    @Test
    void callersJudgeTheLatencyOfFewRequests() {
        publish("canary: {version: '2', steps: [40], interval: 10s, min-calls: 10}");
        run(30, _ -> {
            a.serve("1", 1, 3, 0, 1);
            b.serve("2", 1, 3, 0, 1500);
            b.statistics.report(EDITOR, WEB,
                    new CallReportRequest(List.of(new CallCountRequest("orders", "1", 0, List.of(30)),
                            new CallCountRequest("orders", "2", 0, latencies(3, 1500)))));
        });

        assertThat(status().reason()).isEqualTo(CanaryReason.LATENCY);
    }

    @Test
    void oneThatNeverStartsSaysSoAndStalls() {
        policy(0, false, false);
        scale("2", 0);
        run(120, _ -> {});
        assertThat(stalls.current()).isEmpty();
        run(1, _ -> {});

        assertThat(stalls.current()).singleElement().extracting(one -> one.analysis().message())
                .isEqualTo("No healthy instance has version 2");
    }

    @Test
    void thePolicyWaitsForCapacityAndThenForAUser() {
        policy(0, true, true);
        scale("1", 18);
        run(65, _ -> call(0, 1));
        assertThat(status().analysis().waitingFor()).isEqualTo("capacity");

        scale("2", 4);
        run(2, _ -> call(0, 1));
        assertThat(status().analysis().waitingFor()).isEqualTo("approval");
        assertThat(status().phase()).isEqualTo(CanaryPhase.RUNNING);
    }

    @Test
    void writesTheCauseInFormat1() {
        assertThat(RollbackCause.store(ORDERS, "x")).isEqualTo(
                new Operation.PutKey(Key.of("canary-causes/shop/orders"), Value.of(HexFormat.of().parseHex("010178"))));
    }

    private void run(int seconds, IntConsumer eachSecond) {
        for (int second = 0; second < seconds; second++) {
            local.pass(Duration.ofSeconds(1));
            eachSecond.accept(second);
            a.returns.round();
            b.returns.round();
            leader.driver.round();
        }
    }

    private void serve(int errors, int millis) {
        a.serve("1", 1, 25, 0, 1);
        b.serve("2", 1, 25, errors, millis);
    }

    private void call(int clientErrors, int millis) {
        b.statistics.report(Callers.of(Role.APPLICATION), WEB, new CallReportRequest(List.of(
                new CallCountRequest("orders", "1", 0, List.of(25)),
                new CallCountRequest("orders", "2", 0, latencies(25, millis), clientErrors))));
    }
}
