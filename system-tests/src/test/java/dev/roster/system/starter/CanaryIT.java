package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryReason;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.ServiceDependencies;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterRejectedException;
import dev.roster.system.starter.CallChain.Responses;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcess;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Canaries of the last service in a {@link CallChain} under load, with three members. */
@Tag("long")
@ParameterizedClass
@EnumSource(BootLine.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CanaryIT {
    private static final String CANARY = "/namespaces/default/services/accounts/canary";
    private static final String ITEM = "roster.routing.accounts";
    private static final String HOLD = "steps: [5], interval: 1h, max-latency-ratio: 1000";
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final long SEED = Long.getLong("roster.seed", System.nanoTime());

    @TempDir
    static Path directory;

    @Parameter
    BootLine line;

    private final Random seeds = new Random(SEED);
    private RosterCluster cluster;
    private CallChain chain;
    private Application newVersion;
    private long itemVersion;

    @BeforeParameterizedClassInvocation
    void start(BootLine started) throws Exception {
        System.out.println("seed " + SEED);
        cluster = RosterCluster.start();
        chain = new CallChain(memberWithPassword(), "default", started, directory,
                "--logging.level.org.apache.catalina=off",
                "--roster.calls.ejection-time=1h", "--roster.client.addresses="
                        + cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(",")));
        chain.start();
        newVersion = chain.add("accounts", "2");
        itemVersion = cluster.client().configs().create(ITEM, new PublishRequest(ConfigFormat.YAML, "rules: []", null))
                .version();
        assertThat(chain.load(200, "/orders").failed()).isZero();
    }

    /** The member that created the admin need not be the leader. */
    private RosterProcess memberWithPassword() {
        return cluster.members().stream()
                .filter(member -> Files.exists(member.dataDirectory().resolve("admin-password"))).findFirst()
                .orElseThrow();
    }

    @AfterParameterizedClassInvocation
    void stop() {
        if (chain != null) {
            chain.close();
            cluster.close();
        }
    }

    @BeforeEach
    void removeFaults() throws Exception {
        inject(chain.first("accounts"), 0, 0);
        inject(newVersion, 0, 0);
    }

    @Test
    void aCanaryOf5PercentGets5PercentAndEveryHopShowsItsRate() throws Exception {
        begin(HOLD);

        Responses byGateway = chain.load(6000, "/accounts");
        Responses byFeign = chain.load(2000, "/orders");

        print("5 % step: " + byGateway.counts() + byFeign.counts());
        assertThat(byGateway.failed() + byFeign.failed()).isZero();
        assertThat(byGateway.containing("accounts:2") + byFeign.containing("accounts:2")).isBetween(320, 480);
        assertThat(byFeign.containing("accounts:2")).isBetween(60, 140);
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(cluster.client().api()
                .ask(ApiCall.get("/namespaces/default/dependencies"), ServiceDependencies.class).dependencies())
                .filteredOn(edge -> edge.callsPerMinute() != null).map(edge -> edge.follower() + ">" + edge.service())
                .contains("edge>orders", "orders>payments", "payments>accounts"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/orders", "/accounts"})
    void aVersionWith20PercentErrorsIsRolledBack(String path) throws Exception {
        begin("steps: [5, 25, 50]");
        inject(newVersion, 20, 0);

        int failed = loadUntilEnd(path) + awaitOnly("accounts:1", path);

        print("20 % errors at " + path + ": " + failed + " requests failed; " + status());
        assertThat(status().reason()).isEqualTo(CanaryReason.ERRORS);
        assertThat(status().step()).isOne();
        assertThat(status().canaryCalls().errors()).isBetween(1L, (long) failed);
    }

    @Test
    void aSlowVersionIsRolledBack() throws Exception {
        begin("steps: [25], interval: 5s, min-calls: 20");
        inject(newVersion, 0, 1500);

        loadUntilEnd("/accounts");

        assertThat(status().reason()).isEqualTo(CanaryReason.LATENCY);
    }

    @Test
    void aGoodVersionIsPromotedThoughTheLeaderDies() throws Exception {
        begin("steps: [5, 25, 50], interval: 5s, min-calls: 40");
        int failed = loadUntil("/orders", () -> status().step() == 2 || status().phase() != CanaryPhase.RUNNING);

        RosterProcess leader = cluster.awaitLeader();
        leader.kill();
        try {
            failed += chain.load(200, "/orders").failed();
            cluster.awaitLeader();
            failed += loadUntilEnd("/orders");

            print("good version: " + status());
            assertThat(status().phase()).isEqualTo(CanaryPhase.PROMOTED);
            assertThat(failed + awaitOnly("accounts:2", "/orders")).isZero();
        } finally {
            leader.start().awaitReady();
        }
    }

    @Test
    void noneOf20EqualVersionsIsRolledBack() throws Exception {
        begin("steps: [50], interval: 1s, min-calls: 100");
        inject(chain.first("accounts"), 1, 0);
        inject(newVersion, 1, 0);

        List<CanaryPhase> ends = new ArrayList<>();
        int failed = 0;
        for (int run = 0; run < 20; run++) {
            act(CanaryAction.RESTART);
            failed += loadUntilEnd("/accounts");
            ends.add(status().phase());
        }

        print("equal versions with 1 % errors: " + ends + ", " + failed + " requests failed");
        assertThat(failed).isPositive();
        assertThat(ends).containsOnly(CanaryPhase.PROMOTED);
    }

    @Test
    void anInstanceThatKeepsFailingIsEjected() throws Exception {
        begin(HOLD);
        Application broken = chain.add("accounts", "1");
        try {
            inject(broken, 100, 0);

            int failed = loadUntil("/orders",
                    () -> chain.first("payments").output().contains(broken.id() + " of accounts is ejected"));

            print("ejection after " + failed + " failed requests");
            assertThat(chain.load(300, "/orders").failed()).isZero();
        } finally {
            broken.stop();
        }
    }

    /** Starts a canary, once the callers have stopped using the share of the one before. */
    private void begin(String settings) {
        itemVersion = cluster.client().configs().publish(ITEM, itemVersion, new PublishRequest(ConfigFormat.YAML,
                "canary: {version: '2', baseline: '1', " + settings + "}", null)).version();
        await().atMost(PATIENCE).ignoreException(RosterRejectedException.class)
                .untilAsserted(() -> act(CanaryAction.ROLL_BACK));
        awaitOnly("accounts:1", "/accounts");
        act(CanaryAction.RESTART);
    }

    private int loadUntilEnd(String path) {
        return loadUntil(path, () -> status().phase() != CanaryPhase.RUNNING);
    }

    /** Returns the number of failed requests. */
    private int loadUntil(String path, Callable<Boolean> done) {
        AtomicInteger failed = new AtomicInteger();
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).until(() -> {
            failed.addAndGet(chain.load(100, path).failed());
            return done.call();
        });
        return failed.get();
    }

    /** Sends requests until one version serves 200 in a row. Returns the number that failed. */
    private int awaitOnly(String version, String path) {
        AtomicInteger failed = new AtomicInteger();
        await().atMost(PATIENCE).until(() -> {
            Responses responses = chain.load(200, path);
            failed.addAndGet(responses.failed());
            return responses.containing(version) == 200;
        });
        return failed.get();
    }

    private void inject(Application instance, int errorPercent, int delayMillis) throws Exception {
        assertThat(instance.get(
                "/faults?errorPercent=" + errorPercent + "&delayMillis=" + delayMillis + "&seed=" + seeds.nextLong()))
                .isEmpty();
    }

    private void act(CanaryAction action) {
        cluster.client().api().tell(ApiCall.post(CANARY + "/actions").body(new CanaryActionRequest(action, "2")));
    }

    private CanaryStatus status() {
        return cluster.client().api().ask(ApiCall.get(CANARY).query("consistency", "linearizable"), CanaryStatus.class);
    }

    private void print(String result) {
        System.out.println("Boot " + line.version() + ", " + result);
    }
}
