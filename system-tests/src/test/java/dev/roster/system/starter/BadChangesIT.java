package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryReason;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.RollbackRequest;
import dev.roster.api.overview.Overview;
import dev.roster.api.registry.Instance;
import dev.roster.api.rollout.ChangeRegression;
import dev.roster.api.rollout.RolloutSettings;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A catalogue of bad changes to configuration, flags and code, on three members at 50 requests a second. It prints how long
 * each lasted and how many requests failed. Good changes follow, which must all be promoted.
 */
@Tag("long")
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BadChangesIT {
    private static final String SERVICE = "/namespaces/default/services/kiosk";
    private static final String CANARY = SERVICE + "/canary";
    private static final String ROUTING = "roster.routing.kiosk";
    private static final String POLICY = "/namespaces/default/rollout-policy";
    private static final Map<String, Object> UNDO = Map.of("automaticUndo", true);

    /** Long enough for the earlier case to leave the recent windows. */
    private static final int CALM_REQUESTS = 300;

    /** Leaves it to the caller to notice that an instance has died. */
    private static final String[] OFFERED_WHEN_DEAD = {"--roster.discovery.ttl=1h",
            "--roster.discovery.crash-detection=false"};

    private final List<Application> added = new ArrayList<>();
    private RosterCluster cluster;
    private Kiosks kiosks;
    private Application first;
    private Application second;
    private Application next;
    private Application visitor;
    private long began;
    private int failedBefore;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = RosterCluster.start(3, builder -> {});
        RosterProcess withPassword = cluster.members().stream()
                .filter(member -> Files.exists(member.dataDirectory().resolve("admin-password"))).findFirst()
                .orElseThrow();
        kiosks = new Kiosks(withPassword, cluster.client(), BootLine.BOOT_4_2, directory);
        first = kiosks.chain.add("kiosk", "1", atMember(0));
        second = kiosks.chain.add("kiosk", "1", atMember(1));
        visitor = kiosks.chain.add("visitor", "1", atMember(2));
        kiosks.client.api().tell(ApiCall.put(POLICY).body(UNDO));
        kiosks.sendTo(1500, first, second);
    }

    private String atMember(int index) {
        return "--roster.client.addresses=" + cluster.addresses().get(index);
    }

    @AfterAll
    void stop() {
        kiosks.close();
        cluster.close();
    }

    @Order(1)
    @ParameterizedTest
    @CsvSource({"kiosk, throw", "kiosk, cut", "roster.flags.kiosk, 503"})
    void aPlainPublicationIsUndone(String item, String fault) {
        begin(first, second);
        long version = kiosks.version(item);
        kiosks.client.configs().publish(item, version, kiosks.document(item, fault));

        ChangeRegression found = Kiosks.SOON
                .until(() -> kiosks.client.api().ask(ApiCall.get("/namespaces/default/overview"), Overview.class)
                        .regressions().getFirst(), one -> one.item().equals(item) && one.version() == version + 1);

        assertThat(found.undone()).as("%s", found).isTrue();
        end("publication", item + " " + fault, found.evidence(), first, second);
    }

    @Order(2)
    @ParameterizedTest
    @CsvSource({"kiosk, throw", "kiosk, third", "kiosk, 404", "kiosk, 401", "kiosk, 429", "kiosk, cut", "kiosk, hang",
            "kiosk, slow", "roster.flags.kiosk, throw", "roster.flags.kiosk, 404", "roster.flags.kiosk, cut"})
    void aGrayReleaseIsRolledBack(String item, String fault) {
        begin(first, second);
        assertRolledBack(kiosks.gray(item, fault, first, Duration.ofSeconds(20)), item + " " + fault, first, second);
    }

    @Order(3)
    @Test
    void aGrayReleaseIsRolledBackAlthoughItsInstanceIsEjected() {
        begin(visitor);
        assertRolledBack(kiosks.gray("kiosk", "throw", first, Duration.ofSeconds(20)), "kiosk throw, ejected", visitor);
    }

    @Order(4)
    @ParameterizedTest
    @ValueSource(strings = {"kiosk", "kiosk", "kiosk", "roster.flags.kiosk", "roster.flags.kiosk"})
    void aGoodGrayReleaseIsPromoted(String item) {
        begin(first, second);
        GrayRelease release = Kiosks.ended(kiosks.gray(item, "none", first, Duration.ofSeconds(12)));

        assertThat(release.status()).as("%s", release).isEqualTo(GrayRelease.Status.PROMOTED);
    }

    @Order(4)
    @Test
    void aBadPublicationUnderADefaultPlanIsRolledBack() {
        assertRolledBack(publishUnderDefaultPlan("throw"), "kiosk throw, by the default plan", first, second);
    }

    @Order(4)
    @Test
    void aGoodPublicationUnderADefaultPlanIsPromoted() {
        GrayRelease release = Kiosks.ended(publishUnderDefaultPlan("none"));

        assertThat(release.status()).as("%s", release).isEqualTo(GrayRelease.Status.PROMOTED);
    }

    private Callable<GrayRelease> publishUnderDefaultPlan(String fault) {
        begin(first, second);
        replacePolicy(Map.of("defaultSteps", List.of(Map.of("percentage", 10, "bake", "PT15S"))));
        try {
            long version = kiosks.client.configs()
                    .publish("kiosk", kiosks.version("kiosk"), kiosks.document("kiosk", fault)).version();
            return () -> kiosks.client.configs().grayRelease("kiosk", version);
        } finally {
            replacePolicy(UNDO);
        }
    }

    private void replacePolicy(Map<String, Object> policy) {
        long number = kiosks.client.api().ask(ApiCall.get(POLICY), RolloutSettings.class).number();
        kiosks.client.api().tell(ApiCall.put(POLICY).replacing(number).body(policy));
    }

    @Order(5)
    @ParameterizedTest
    @ValueSource(strings = {"throw", "third", "404", "401", "429", "cut", "hang", "slow"})
    void aCanaryIsRolledBack(String fault) throws Exception {
        startCanary(fault);

        CanaryStatus status = endOfCanary();

        assertThat(status.phase()).as("%s", status).isEqualTo(CanaryPhase.ROLLED_BACK);
        assertThat(status.reason()).as("%s", status)
                .isEqualTo(fault.equals("slow") ? CanaryReason.LATENCY : CanaryReason.ERRORS);
        end("canary", fault, status.analysis().message(), visitor);
    }

    @Order(6)
    @RepeatedTest(5)
    void aGoodCanaryIsPromoted() throws Exception {
        startCanary("none");

        CanaryStatus status = endOfCanary();

        assertThat(status.phase()).as("%s", status).isEqualTo(CanaryPhase.PROMOTED);
    }

    @Order(7)
    @Test
    void aCanaryThatKeepsCrashingIsRolledBack() throws Exception {
        kiosks.sendTo(0);
        plan("3", "10m");
        began = System.nanoTime();
        Application crashing = add("kiosk", "3");
        for (int start = 1; start < 3; start++) {
            Kiosks.SOON.pollDelay(Duration.ofSeconds(3)).until(() -> crashing.get("/fault").equals("none"));
            crashing.start("--roster.discovery.metadata.version=3", atMember(start));
        }

        CanaryStatus status = endOfCanary();

        assertThat(status.analysis().message()).endsWith("has started or recovered 3 times");
        System.out.printf("| canary | crash loop | %.1f s | no requests | %s |%n", (System.nanoTime() - began) / 1e9,
                status.analysis().message());
    }

    @Order(8)
    @Test
    void rollingTheItemBackKeepsAFailedVersionOut() throws Exception {
        returnToVersion1();
        long before = kiosks.version(ROUTING);
        plan("4", "10m");
        // A 404 ejects no instance, so only routing protects the caller.
        add("kiosk", "4").get("/break?fault=404");
        kiosks.sendTo(0, visitor);
        assertThat(endOfCanary().phase()).isEqualTo(CanaryPhase.ROLLED_BACK);
        begin(visitor);

        kiosks.client.configs().rollback(ROUTING, before + 1, new RollbackRequest(before, null, null));
        Kiosks.SOON.until(this::canary, one -> one.version().equals("1"));

        assertThat(endOfRouting("item rolled back after a failed canary", visitor)).isZero();
    }

    /** The ten old instances share two processes. */
    @Order(8)
    @Test
    void oldInstancesTakeOverWhenTheOnlyPromotedOneDies() throws Exception {
        returnToVersion1();
        for (int i = 0; i < 8; i++) {
            kiosks.client.api().tell(ApiCall.put(SERVICE + "/instances/old-" + i).body(Map.of("host", "127.0.0.1",
                    "port", (i % 2 == 0 ? first : second).port(), "version", "1", "persistent", true)));
        }
        plan("5", "10m");
        Application promoted = add("kiosk", "5", OFFERED_WHEN_DEAD);
        Kiosks.SOON.until(() -> canary().actualPercent() > 0);
        act(CanaryAction.PROMOTE);
        begin(visitor);
        // Its first responses can be so slow that the caller ejects it, and then no request would meet its death.
        int served = requestsOf(promoted);
        Kiosks.SOON.until(() -> requestsOf(promoted) > served + 20);
        begin(visitor);

        promoted.close();

        assertThat(endOfRouting("one promoted instance beside ten old ones dies", visitor)).isPositive();
        assertThat(kiosks.client.registry().find("kiosk", promoted.id())).as("still registered").isPresent();
    }

    @Order(8)
    @Test
    void retriesLeaveTheDeadSideOfASplit() throws Exception {
        returnToVersion1();
        route("rules: [{to: {version: '6', percent: 50}}]");
        Application dying = add("kiosk", "6", OFFERED_WHEN_DEAD);
        Application retrying = add("visitor", "1", "--spring.cloud.loadbalancer.retry.enabled=true",
                "--spring.cloud.loadbalancer.retry.retry-on-all-exceptions=true", "--roster.calls.ejection-failures=0");
        begin(retrying);
        assertThat(requestsOf(dying)).isPositive();

        dying.close();

        assertThat(endOfRouting("split with a dead instance and retries", retrying)).isZero();
    }

    /** Last, because it stops the instances of version 1. */
    @Order(9)
    @Test
    void aRollingUpdateAfterAPromotionSharesTheRequests() throws Exception {
        returnToVersion1();
        Application updated = add("kiosk", "7");
        begin(visitor);

        second.stop();
        int ofOld = -requestsOf(first);
        int ofNew = -requestsOf(updated);
        kiosks.sendTo(CALM_REQUESTS, visitor);
        ofOld += requestsOf(first);
        ofNew += requestsOf(updated);
        first.stop();

        int percent = 100 * ofOld / (ofOld + ofNew);
        assertThat(endOfRouting("rolling update after a promotion, " + percent + "% to the last old instance", visitor))
                .isZero();
        assertThat(percent).isBetween(35, 65);
    }

    private static int requestsOf(Application kiosk) throws Exception {
        return Integer.parseInt(kiosk.get("/requests"));
    }

    private Application add(String name, String version, String... arguments) throws Exception {
        added.add(kiosks.chain.add(name, version,
                Stream.concat(Stream.of(atMember(2)), Stream.of(arguments)).toArray(String[]::new)));
        return added.getLast();
    }

    /** Stops the requests, leaves only the first two instances, and promotes their version. */
    private void returnToVersion1() {
        kiosks.sendTo(0);
        added.forEach(Application::close);
        for (Instance instance : kiosks.client.registry().get("kiosk").instances()) {
            if (!List.of(first.id(), second.id()).contains(instance.id())) {
                kiosks.client.registry().deregister("kiosk", instance.id());
            }
        }
        route("canary: {version: '1'}");
        Kiosks.SOON.until(this::canary, one -> one.version().equals("1"));
        act(CanaryAction.PROMOTE);
    }

    /** Returns the number of failed requests. There is no verdict, so the time runs until the last of them. */
    private int endOfRouting(String change, Application caller) {
        kiosks.sendTo(CALM_REQUESTS, caller);
        int failed = kiosks.failed() - failedBefore;
        System.out.printf("| routing | %s | %.1f s | %d failed | |%n", change,
                Math.max(0, kiosks.lastFailure() - began) / 1e9, failed);
        return failed;
    }

    private void startCanary(String fault) throws Exception {
        if (next == null) {
            plan("2", "14s");
            act(CanaryAction.ROLL_BACK);
            next = add("kiosk", "2");
        }
        act(CanaryAction.ROLL_BACK);
        begin(visitor);
        assertThat(next.get("/break?fault=" + fault)).isEmpty();
        act(CanaryAction.RESTART);
    }

    private void plan(String version, String interval) {
        route("canary: {version: '" + version + "', baseline: '1', steps: [50], interval: " + interval + "}");
        Kiosks.SOON.until(this::canary, one -> one.version().equals(version));
    }

    private void route(String text) {
        PublishRequest rules = new PublishRequest(ConfigFormat.YAML, text, null);
        kiosks.client.configs().find(ROUTING).ifPresentOrElse(
                old -> kiosks.client.configs().publish(ROUTING, old.version(), rules),
                () -> kiosks.client.configs().create(ROUTING, rules));
    }

    private void act(CanaryAction action) {
        kiosks.client.api()
                .tell(ApiCall.post(CANARY + "/actions").body(new CanaryActionRequest(action, canary().version())));
    }

    private CanaryStatus canary() {
        return kiosks.client.api().ask(ApiCall.get(CANARY), CanaryStatus.class);
    }

    private CanaryStatus endOfCanary() {
        return Kiosks.SOON.until(this::canary, one -> one.phase() != CanaryPhase.RUNNING);
    }

    private void assertRolledBack(Callable<GrayRelease> started, String change, Application... targets) {
        GrayRelease release = Kiosks.ended(started);
        assertThat(release.status()).as("%s", release).isEqualTo(GrayRelease.Status.ROLLED_BACK);
        end("gray release", change, release.timeline().getLast().detail(), targets);
    }

    private void begin(Application... targets) {
        kiosks.sendTo(CALM_REQUESTS, targets);
        began = System.nanoTime();
        failedBefore = kiosks.failed();
    }

    private void end(String kind, String change, String evidence, Application... targets) {
        double seconds = (System.nanoTime() - began) / 1e9;
        kiosks.sendTo(50, targets);
        System.out.printf("| %s | %s | %.1f s | %d failed | %s |%n", kind, change, seconds,
                kiosks.failed() - failedBefore, evidence);
    }
}
