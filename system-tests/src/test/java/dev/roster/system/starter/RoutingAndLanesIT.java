package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules and lanes in a {@link CallChain} whose tracer propagates baggage too, before and after Roster is killed. */
@Tag("long")
class RoutingAndLanesIT {
    private static final int SPLIT_REQUESTS = 12_000;
    private static final int LANE_REQUESTS = 50;
    private static final String BASELINE = "orders:1 payments:1 accounts:1";
    private static final String RULES = """
            rules:
              - when: {headers: {X-Beta: "yes"}}
                to: {version: "2"}
              - when: {callers: [payments]}
                to: {version: "1"}
              - to: {version: "2", percent: 5}
                sticky: X-User
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(BootLine.class)
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void holdWithAndWithoutRoster(BootLine line) throws Exception {
        try (RosterProcess roster = RosterProcess.builder().build().start().awaitReady();
                CallChain chain = new CallChain(roster, "default", line, directory, "--roster.lanes.enabled=true")
                        .traced()) {
            roster.client().configs().create("roster.routing.accounts",
                    new PublishRequest(ConfigFormat.YAML, RULES, null));
            chain.add("accounts", "2");
            chain.add("accounts", "blue", "--roster.lanes.name=blue");
            chain.add("payments", "green", "--roster.lanes.name=green");
            chain.start("--roster.lanes.header=X-Lane");
            // On a busy machine, a JVM's first request can take longer than RestClient's read timeout.
            for (String lane : List.of("blue", "green")) {
                await().atMost(Application.PATIENCE).until(() -> chain.get("/orders", "X-Lane", lane).contains(lane));
            }
            await().atMost(Application.PATIENCE).until(() -> chain.get("/accounts", "X-Beta", "yes"),
                    "accounts:2"::equals);
            checkBoundaries(chain);
            checkLanes(chain);
            checkConditions(chain);

            roster.kill();
            checkLanes(chain);
            checkConditions(chain);
            checkSplit(chain);

            chain.first("edge").stop();
            chain.first("edge").start("--roster.lanes.enabled=true", "--roster.lanes.header=X-Lane");
            assertThat(chain.load(20, "/accounts", "X-Beta", "yes").counts()).containsOnlyKeys("accounts:2");
            assertThat(chain.load(20, "/accounts", "X-Lane", "blue").counts()).containsOnlyKeys("accounts:blue");
        }
    }

    /** The lanes run at the same time, so that a mark that stays on a thread would show. */
    private static void checkLanes(CallChain chain) throws Exception {
        Map<String, String> expected = Map.of("blue", "orders:1 payments:1 accounts:blue", "green",
                "orders:1 payments:green accounts:1", "unused", BASELINE, "", BASELINE);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String path : List.of("/orders", "/orders/async", "/orders/reactive", "/orders/scheduled")) {
                Map<String, Future<CallChain.Responses>> loads = new HashMap<>();
                expected.keySet().forEach(lane -> loads.put(lane,
                        threads.submit(() -> chain.load(LANE_REQUESTS, path, "X-Lane", lane, "baggage", "tenant=7"))));
                for (var load : loads.entrySet()) {
                    assertThat(load.getValue().get().counts()).as("%s in lane '%s'", path, load.getKey())
                            .containsOnlyKeys(expected.get(load.getKey()));
                }
            }
        }
    }

    private static void checkConditions(CallChain chain) throws Exception {
        assertThat(chain.load(100, "/accounts", "X-Beta", "yes").counts()).containsOnlyKeys("accounts:2");
        assertThat(chain.load(200, "/accounts", "X-User", "42").counts()).hasSize(1);
    }

    private static void checkSplit(CallChain chain) throws Exception {
        CallChain.Responses split = chain.load(SPLIT_REQUESTS, "/accounts");
        System.out.println("5 % without Roster: " + split.counts());
        assertThat(split.counts()).containsOnlyKeys("accounts:1", "accounts:2");
        // Five standard deviations.
        assertThat(100.0 * split.containing("accounts:2") / SPLIT_REQUESTS).isBetween(4.0, 6.0);
    }

    private static void checkBoundaries(CallChain chain) throws Exception {
        assertThat(chain.get("/accounts/baggage", "X-Lane", "blue", "baggage", "tenant=7"))
                .isEqualTo("lane=blue baggage=tenant=7");
        assertThat(chain.get("/accounts/baggage", "baggage", "roster-lane=blue,tenant=7"))
                .isEqualTo("lane=null baggage=tenant=7");
        assertThat(chain.get("/orders/direct?port=" + chain.first("accounts").port(), "X-Lane", "blue", "baggage",
                "tenant=7")).isEqualTo("lane=null baggage=tenant=7");
    }
}
