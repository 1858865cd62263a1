package dev.roster.system.starter;

import static dev.roster.system.starter.GrpcApplications.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.canary.CanaryReason;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Restarts, rules, rollouts and lanes with {@link GrpcApplications}. No channel has a retry policy. */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class GrpcIT {
    private static final int CALLERS = 4;
    private static final int SPLIT_CALLS = 12_000;

    private final RosterProcess roster = RosterProcess.builder().build();

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        roster.start().awaitReady();
    }

    @AfterEach
    void stop() {
        roster.close();
    }

    @ParameterizedTest
    @EnumSource(BootLine.class)
    void aRollingRestartFailsNoCallAndARuleSplitsTheCalls(BootLine line) throws Exception {
        try (GrpcApplications shop = new GrpcApplications(roster, line, directory)) {
            List<Application> instances = List.of(shop.rates("a1"), shop.rates("b1"));
            Application desk = shop.desk(false);
            SOON.until(() -> shop.quotes(desk, 10, "plain").counts(), Map.of("rates:a1", 5, "rates:b1", 5)::equals);
            assertThat(desk.output()).doesNotContain("ignores routing rules");

            checkRollingRestart(shop, desk, instances);

            shop.client().configs().create("roster.routing.rates",
                    new PublishRequest(ConfigFormat.YAML, "rules: [{to: {version: b2, percent: 5}}]", null));
            SOON.until(() -> shop.quotes(desk, 200, "plain").containing("b2") < 40);
            roster.kill();
            Map<String, Integer> split = new ConcurrentSkipListMap<>();
            for (int i = 0; i < SPLIT_CALLS; i += 1000) {
                shop.quotes(desk, 1000, "plain").counts()
                        .forEach((key, count) -> split.merge(key, count, Integer::sum));
            }
            System.out.println("5 % by gRPC, without Roster: " + split);
            assertThat(split).containsOnlyKeys("rates:a2", "rates:b2");
            // Five standard deviations.
            assertThat(100.0 * split.get("rates:b2") / SPLIT_CALLS).isBetween(4.0, 6.0);
        }
    }

    /** Slow calls, so that some are always open when an instance stops. */
    private static void checkRollingRestart(GrpcApplications shop, Application desk, List<Application> instances)
            throws Exception {
        Map<String, Integer> counts = new ConcurrentSkipListMap<>();
        AtomicBoolean done = new AtomicBoolean();
        Callable<Boolean> caller = () -> {
            while (!done.get()) {
                shop.quotes(desk, 5, "slow").counts().forEach((key, count) -> counts.merge(key, count, Integer::sum));
            }
            return true;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> callers = Collections.nCopies(CALLERS, caller).stream().map(threads::submit).toList();
            try {
                SOON.until(() -> counts.size() >= 2);
                for (int i = 0; i < instances.size(); i++) {
                    Application instance = instances.get(i);
                    String version = i == 0 ? "a2" : "b2";
                    instance.stop();
                    assertThat(instance.output()).containsSubsequence("is draining, acknowledged by all 1 subscribers",
                            "Completed gRPC server shutdown");
                    shop.startRates(instance, version);
                    SOON.until(() -> counts.containsKey("rates:" + version));
                }
            } finally {
                done.set(true);
            }
            for (Future<Boolean> one : callers) {
                one.get();
            }
        }
        System.out.println("Rolling restart by gRPC: " + counts);
        assertThat(counts).containsOnlyKeys("rates:a1", "rates:b1", "rates:a2", "rates:b2");
    }

    @Test
    void aCanaryThatAcceptsNoConnectionsIsRolledBack() throws Exception {
        try (GrpcApplications shop = new GrpcApplications(roster, BootLine.BOOT_4_2, directory)) {
            shop.awaitRegistered("rates", shop.rates("1"));
            shop.rates("2", "--roster.discovery.ports.grpc=" + FreePorts.next());
            SOON.until(() -> shop.client().registry().find("rates").orElseThrow().instances().size() == 2);
            Application desk = shop.desk(false);

            assertThat(shop.awaitRollbackOfCanary(desk).reason()).isEqualTo(CanaryReason.ERRORS);
            SOON.until(() -> shop.quotes(desk, 200, "plain").counts(), Map.of("rates:1", 200)::equals);
        }
    }

    @ParameterizedTest
    @EnumSource(BootLine.class)
    void aValueThatFailsTheServedCallsIsRolledBack(BootLine line) throws Exception {
        try (GrpcApplications shop = new GrpcApplications(roster, line, directory)) {
            long before = shop.client().configs()
                    .create("rates", new PublishRequest(ConfigFormat.PROPERTIES, "rates.broken=false", null)).version();
            Application first = shop.rates("1");
            shop.rates("1");
            Application desk = shop.desk(false, "--roster.calls.report=false", "--roster.calls.ejection-failures=0");
            SOON.until(() -> shop.quotes(desk, 200, "plain").counts(), Map.of("rates:1", 200)::equals);

            String path = "/namespaces/default/configs/rates/gray-releases";
            long version = shop.client().api().ask(ApiCall.post(path).replacing(before)
                    .body(new GrayReleaseRequest(null, ConfigFormat.PROPERTIES, "rates.broken=true", null,
                            List.of(new GrayStep(List.of(first.id()), null, null, null, Duration.ofMinutes(5))), null,
                            null, null, null)),
                    GrayRelease.class).version();
            GrayRelease release = Kiosks.ended(() -> {
                shop.quotes(desk, 20, "plain");
                return shop.client().api().ask(ApiCall.get(path + "/" + version), GrayRelease.class);
            });

            assertThat(release.status()).isEqualTo(GrayRelease.Status.ROLLED_BACK);
            assertThat(release.timeline().getLast().detail()).contains("requests failed, against 0 of");
            SOON.until(() -> shop.quotes(desk, 200, "plain").counts(), Map.of("rates:1", 200)::equals);
        }
    }

    /** HTTP to desk, gRPC to rates, gRPC to desk, HTTP to accounts. */
    @ParameterizedTest
    @CsvSource({"BOOT_4_2, false", "BOOT_4_2, true", "BOOT_3_5, true"})
    void aLaneHoldsAcrossHttpAndGrpc(BootLine line, boolean servlet) throws Exception {
        try (GrpcApplications shop = new GrpcApplications(roster, line, directory, "--roster.lanes.enabled=true")) {
            shop.accounts("1");
            shop.accounts("green", "--roster.lanes.name=green");
            shop.rates("1");
            shop.rates("blue", "--roster.lanes.name=blue");
            Application desk = shop.desk(servlet, "--roster.lanes.header=X-Lane");
            assertThat(shop.awaitRegistered("desk", desk).ports().containsKey("grpc")).isEqualTo(!servlet);
            Map<String, String> expected = Map.of("blue", "rates:blue accounts:1", "green", "rates:1 accounts:green",
                    "unused", "rates:1 accounts:1", "", "rates:1 accounts:1");
            expected.forEach(
                    (lane, response) -> SOON.until(() -> shop.quotes(desk, 1, "chain", "X-Lane", lane).counts(),
                            Map.of(response, 1)::equals));

            // At the same time, so that a mark that stays on a thread would show.
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                Map<String, Future<CallChain.Responses>> loads = new ConcurrentSkipListMap<>();
                expected.keySet().forEach(
                        lane -> loads.put(lane, threads.submit(() -> shop.quotes(desk, 100, "chain", "X-Lane", lane))));
                for (var load : loads.entrySet()) {
                    assertThat(load.getValue().get().counts()).as("lane '%s'", load.getKey())
                            .isEqualTo(Map.of(expected.get(load.getKey()), 100));
                }
            }
        }
    }
}
