package dev.roster.system.released;

import static dev.roster.system.released.ReleasedServer.AD65D1C;
import static dev.roster.system.released.ReleasedServer.B13DCCE4E;
import static dev.roster.system.released.ReleasedServer.C92B3094;
import static dev.roster.system.released.ReleasedServer.D517DB3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.Role;
import dev.roster.api.security.UserRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import dev.roster.server.store.DataVersion;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What users have stored opens whole: each answer that the server of a release gave about its own data, today's gives
 * as well. {@code -Droster.released.record=true} first has the {@linkplain ReleasedServer#selected() selected} servers
 * say what they answer.
 */
@Tag("compat")
@Execution(ExecutionMode.CONCURRENT)
class ReleasedDataIT {

    /** Entries of the audit log that the samples have. */
    private static final Map<ReleasedServer, Long> AUDITED_IN_DATA = Map.of(D517DB3, 302L, AD65D1C, 54L, C92B3094, 69L,
            B13DCCE4E, 76L);
    private static final Map<ReleasedServer, Long> AUDITED_IN_BACKUP = Map.of(D517DB3, 200L, AD65D1C, 54L, C92B3094,
            69L, B13DCCE4E, 76L);

    private static final String SAFE = "/namespaces/safe";
    private static final String GRAY_RELEASES = SAFE + "/configs/cart/gray-releases";
    private static final String PASSWORD = "correct horse battery";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final JsonMapper JSON = JsonMapper.shared();

    /** The servers' HTTP proxy, which forwards nothing. */
    private static HttpServer deadEnd;

    @TempDir
    Path directory;

    @BeforeAll
    static void prepare(@TempDir Path directory) throws Exception {
        deadEnd = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        deadEnd.start();
        if (Boolean.getBoolean("roster.released.record")) {
            recordAnswers(directory);
        }
    }

    @AfterAll
    static void stopProxy() {
        deadEnd.stop(0);
    }

    private static void recordAnswers(Path directory) throws Exception {
        for (ReleasedServer release : ReleasedServer.selected()) {
            Path data = ReleasedData.unpack(release, directory.resolve(release.toString()));
            try (RosterProcess server = start(settings(data).serverJar(release.jar()))) {
                JSON.writeValue(answers(release).toFile(),
                        read(release, server.address(), ReleasedData.token(server, data)));
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.roster.system.released.ReleasedServer#selected")
    void opensADirectoryWhoseServerWasKilled(ReleasedServer release) throws Exception {
        Path data = ReleasedData.unpack(release, directory);

        try (RosterProcess server = start(settings(data))) {
            String token = ReleasedData.token(server, data);
            assertWhole(release, server, token, recorded(release), AUDITED_IN_DATA.get(release));
            if (release == B13DCCE4E) {
                assertThat(grayRelease(server, token).path("status").asString()).isEqualTo("running");
            }
            try (RosterClient client = ReleasedData.client(server.address(), Credentials.token(token))) {
                assertThat(ReleasedData.isFinalized(server, token)).isFalse();
                client.api().tell(ApiCall.post("/cluster/finalize").patient(PATIENCE));
                client.configs().create("after", new PublishRequest(ConfigFormat.TEXT, "by today's server", null));
                Map<String, JsonNode> finalized = read(release, server.address(), token);
                server.kill();
                server.restart();
                assertThat(client.configs().get("after").content()).isEqualTo("by today's server");
                assertThat(ReleasedData.isFinalized(server, token)).isTrue();
                assertThat(StoredState.missing(finalized, read(release, server.address(), token))).isEmpty();
            }
        }
    }

    /** Each kill follows the first sign of a step, so it hits that step or the next. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.roster.system.released.ReleasedServer#selected")
    void finalizesTheUpgradeByItselfDespiteAKillAtEachStep(ReleasedServer release) throws Exception {
        Path data = ReleasedData.unpack(release, directory);
        Path backup = data.resolve("before-upgrade.backup");
        Callable<Boolean> finalized = () -> Files.readString(data.resolve("member"))
                .startsWith("format=" + DataVersion.NEWEST);
        List<Callable<Boolean>> steps = List.of(
                () -> Files.readString(data.resolve("member")).startsWith("format=" + DataVersion.PREVIOUS),
                () -> isWritingABackup(data) || Files.exists(backup), () -> Files.exists(backup), finalized);

        try (RosterProcess server = settings(data).property("roster.cluster.finalize-after", "1s").build()) {
            for (Callable<Boolean> step : steps) {
                server.start();
                await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).ignoreExceptions()
                        .until(() -> step.call() || finalized.call());
                server.kill();
            }
            server.restart();

            String token = ReleasedData.token(server, data);
            assertThat(ReleasedData.isFinalized(server, token)).isTrue();
            assertWhole(release, server, token, recorded(release), AUDITED_IN_DATA.get(release));
            assertThat(backup).isNotEmptyFile();
        }
    }

    private static boolean isWritingABackup(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith(".roster-backup"));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.roster.system.released.ReleasedServer#selected")
    void restoresABackup(ReleasedServer release) throws Exception {
        Path before = ReleasedData.unpack(release, directory);
        Path data = Files.createDirectory(directory.resolve("restored"));
        // What 'restore' does for a member that has not started yet.
        try (InputStream backup = ReleasedData.resource("backup-" + release + ".roster")) {
            Files.copy(backup, data.resolve("restore.seed"));
        }
        Files.copy(before.resolve("master-key"), data.resolve("master-key"));

        try (RosterProcess server = start(settings(data))) {
            String token = ReleasedData.token(server, before);
            Map<String, JsonNode> expected = recorded(release);
            if (release == B13DCCE4E) {
                await("a restore pauses the gray release").atMost(Duration.ofMinutes(1))
                        .until(() -> grayRelease(server, token).path("status").asString(), "paused"::equals);
                assertThat(grayRelease(server, token).path("timeline").findValuesAsString("kind"))
                        .containsExactly("started", "paused");
                ((ObjectNode) expected.get(GRAY_RELEASES).at("/items/0"))
                        .remove(List.of("number", "status", "timeline"));
            }
            assertWhole(release, server, token, expected, AUDITED_IN_BACKUP.get(release));
            assertThat(ReleasedData.isFinalized(server, token)).isTrue();
        }
    }

    /**
     * The samples have an instance with a TCP check, and a Vault at a loopback port. Neither address is ours, so checks
     * may call none, and all HTTP requests go to the proxy, those for loopback too.
     */
    private static RosterProcessBuilder settings(Path data) {
        return RosterProcess.builder().dataDirectory(data)
                .jvmOptions("-Xmx1g", "-Dhttp.proxyHost=127.0.0.1",
                        "-Dhttp.proxyPort=" + deadEnd.getAddress().getPort(),
                        "-Dhttp.nonProxyHosts=")
                .property("roster.cluster.finalize-after", "1h")
                .property("roster.check.denied-addresses", "0.0.0.0/0,::/0");
    }

    private static RosterProcess start(RosterProcessBuilder settings) {
        RosterProcess server = settings.build();
        try {
            return server.start().awaitReady();
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private static Path answers(ReleasedServer release) {
        return Path.of("src/test/resources/dev/roster/system/released/answers-" + release + ".json");
    }

    private static Map<String, JsonNode> recorded(ReleasedServer release) {
        Map<String, JsonNode> recorded = new TreeMap<>();
        JSON.readTree(answers(release)).properties()
                .forEach(answer -> recorded.put(answer.getKey(), answer.getValue()));
        return recorded;
    }

    private static JsonNode grayRelease(RosterProcess server, String token) throws IOException, InterruptedException {
        return StoredState.ask(server.address(), token, GRAY_RELEASES).at("/items/0");
    }

    private static Map<String, JsonNode> read(ReleasedServer release, URI server, String token)
            throws IOException, InterruptedException {
        Map<String, JsonNode> state = StoredState.read(server, token);
        if (release != D517DB3) {
            state.putAll(StoredState.readKeysAndGrants(server, token, "default"));
            state.putAll(StoredState.readKeysAndGrants(server, token, "shop"));
            removeCheckResults(state, "EU--stock");
        }
        if (release.compareTo(C92B3094) >= 0) {
            state.putAll(StoredState.readRolloutsAndManifests(server, token));
        }
        if (release.compareTo(B13DCCE4E) >= 0) {
            state.putAll(StoredState.readSafeguards(server, token));
            removePollsAndAnalysis(state);
        }
        return state;
    }

    /**
     * The check of this service begins to fail seconds after the start, so its results depend on when they are read.
     */
    private static void removeCheckResults(Map<String, JsonNode> state, String name) {
        ObjectNode service = (ObjectNode) state.get("/namespaces/default/services/" + name);
        service.remove("protection");
        for (JsonNode instance : service.path("instances")) {
            ((ObjectNode) instance).remove(List.of("status", "statusSince", "statusChanges", "revision"));
            instance.path("checks").forEach(check -> ((ObjectNode) check).remove(List.of("status", "output", "since")));
        }
        for (JsonNode summary : state.get("/namespaces/default/services?limit=1000").path("items")) {
            if (summary.path("name").asString().equals(name)) {
                ((ObjectNode) summary).remove("healthy");
            }
        }
    }

    /** The leader polls the Vault and analyzes the gray release some time after its start. */
    private static void removePollsAndAnalysis(Map<String, JsonNode> state) {
        for (String path : List.of(SAFE + "/secret-stores", SAFE + "/secret-references", GRAY_RELEASES)) {
            state.get(path).path("items")
                    .forEach(item -> ((ObjectNode) item).remove(List.of("failure", "state", "analysis")));
        }
    }

    private static void assertWhole(ReleasedServer release, RosterProcess server, String token,
            Map<String, JsonNode> released, long audited) throws IOException, InterruptedException {
        Map<String, JsonNode> now = read(release, server.address(), token);
        List<String> missing = StoredState.missing(released, now);
        System.out.printf("%d answers of %s compared, %d differences%n", released.size(), release,
                missing.size());
        assertThat(missing).isEmpty();

        JsonNode audit = StoredState.ask(server.address(), token, "/audit/verification");
        assertThat(audit.path("intact").asBoolean()).as("%s", audit).isTrue();
        assertThat(audit.path("verified").asLong()).as("%s", audit).isGreaterThanOrEqualTo(audited);
        switch (release) {
            case D517DB3 -> {
                assertHoldsSampleOfD517db3(now);
                assertUserSignsIn(server.address());
            }
            case AD65D1C -> {
                assertHoldsSampleOfAd65d1c(now);
                // Only this sample has a grant.
                assertThat(now.get("/namespaces/shop/grants").findValuesAsString("holder")).containsExactly("user:eve");
            }
            case C92B3094 -> {
                assertHoldsSampleOfAd65d1c(now);
                assertHoldsAdditionsOfC92b3094(now);
            }
            case B13DCCE4E -> {
                assertHoldsSampleOfAd65d1c(now);
                assertHoldsAdditionsOfC92b3094(now);
                assertHoldsAdditionsOfB13dcce4e(now);
                assertOwnerReadsTheKeptSecret(server.address());
                assertUserIsBlocked(server.address(), token);
            }
        }
        assertSecretsAreDecrypted(server.address(), token);
    }

    /** What is said of the samples, so that an answer that was wrong then is noticed, too. */
    private static void assertHoldsSampleOfD517db3(Map<String, JsonNode> state) {
        String here = "/namespaces/default";
        JsonNode payments = state.get(here + "/services/payments");
        assertThat(payments.path("instances").findValuesAsString("id")).containsExactly("p1", "p2", "p3");
        assertThat(state.get(here + "/services/payments/definition").path("protectionThreshold").asDouble())
                .isEqualTo(0.5);
        assertThat(state.get(here + "/configs/pay/versions?limit=1000").path("items")).hasSize(3);
        assertThat(state.get(here + "/counters/visits").path("value").asInt()).isEqualTo(42);
        assertThat(state.get(here + "/queues/work").path("size").asInt()).isEqualTo(1);
        assertThat(state.keySet()).noneMatch(path -> path.contains("/configs/big"));
    }

    private static void assertHoldsSampleOfAd65d1c(Map<String, JsonNode> state) {
        String shop = "/namespaces/shop";
        assertThat(state.get(shop + "/services/payments").path("instances").findValuesAsString("id"))
                .containsExactly("p0", "p1", "p2");
        assertThat(state.get(shop + "/configs/orders").path("content").asString()).startsWith("limit: 1\n");
        assertThat(state.get(shop + "/applications").findValuesAsString("name")).containsExactly("orders");

        String here = "/namespaces/default";
        String tree = here + "/keys?limit=1000&tree=";
        assertThat(state.get(tree + "keys").findValuesAsString("key")).hasSize(7).contains("/jobs/0", "/jobs/6");
        assertThat(state.get(tree + "etcd-v2").findValuesAsString("key")).contains("/dir0/k0", "/dir1/k0");
        assertThat(state.get(tree + "consul").findValuesAsString("key")).hasSize(6).contains("app/k0", "app/k5");
        assertThat(state.get(tree + "zookeeper").findValuesAsString("key")).contains("/app/q/n-0000000004");
        assertThat(state.get(here + "/services/web").findValuesAsString("protocol")).containsExactly("consul");
        assertThat(state.get(here + "/services/EU--stock").findValuesAsString("protocol")).containsExactly("nacos");
        assertThat(state.get(here + "/configs/EU.stock").path("content").asString()).isEqualTo("a: 1\n");
    }

    private static void assertHoldsAdditionsOfC92b3094(Map<String, JsonNode> state) {
        String shop = "/namespaces/shop";
        assertThat(state.get(shop + "/flags").findValuesAsString("key")).containsExactly("checkout", "old");
        assertThat(state.get(shop + "/flags").findValuesAsString("enabled")).containsExactly("true", "false");
        assertThat(state.get(shop + "/services/stock/canary").path("phase").asString()).isEqualTo("rolled_back");
        assertThat(state.get(shop + "/configs/orders/environment-specific").path("properties"))
                .map(JsonNode::asString).containsExactly("limit");
        assertThat(state.get("/manifests/preview").path("unchanged").asInt()).isPositive();
        assertThat(state.get("/manifests/preview").path("unowned").asInt()).isZero();
    }

    private static void assertHoldsAdditionsOfB13dcce4e(Map<String, JsonNode> state) {
        JsonNode policy = state.get(SAFE + "/rollout-policy");
        assertThat(policy.path("automaticUndo").asBoolean()).isTrue();
        assertThat(policy.path("manualPromotion").asBoolean()).isTrue();
        assertThat(policy.path("defaultSteps").findValuesAsString("percentage")).containsExactly("10");
        assertThat(state.get(SAFE + "/configs/cart").path("comment").asString()).isEqualTo("Undo version 3 of cart");
        assertThat(state.get(GRAY_RELEASES).path("items")).map(gray -> gray.path("version").asInt()).containsExactly(5);
        assertThat(state.get(SAFE + "/secret-references").findValuesAsString("reference"))
                .containsExactly("{vault}db/main#password");
        JsonNode grants = state.get(SAFE + "/grants");
        assertThat(grants.findValuesAsString("holder")).containsExactly("user:olga");
        assertThat(grants.at("/items/0/grants"))
                .map(grant -> grant.path("kind").asString() + " " + grant.path("name").asString())
                .containsExactly("owner cart", "on_call db");
        assertThat(state.get("/blocks").findValuesAsString("name")).containsExactly("gone");
    }

    /** The Vault is gone, so the value is the stored copy. */
    private static void assertOwnerReadsTheKeptSecret(URI server) {
        try (RosterClient olga = ReleasedData.client(server, Credentials.user("olga", PASSWORD))) {
            assertThat(olga.inNamespace("safe").configs().get("db").content()).contains("from-the-store");
        }
    }

    /** The user gets a known password first, so that only the block can deny access. */
    private static void assertUserIsBlocked(URI server, String token) {
        try (RosterClient admin = ReleasedData.client(server, Credentials.token(token));
                RosterClient gone = ReleasedData.client(server, Credentials.user("gone", PASSWORD))) {
            admin.security().putUser("gone", new UserRequest(Role.EDITOR, PASSWORD));
            assertThatExceptionOfType(RosterRejectedException.class).isThrownBy(() -> gone.security().identity())
                    .satisfies(denied -> assertThat(denied.problem().status()).isEqualTo(401));
        }
    }

    /** With the password of then. */
    private static void assertUserSignsIn(URI server) {
        try (RosterClient ann = ReleasedData.client(server, Credentials.user("ann", PASSWORD))) {
            assertThat(ann.security().identity().role()).isEqualTo(Role.EDITOR);
        }
    }

    /** Also those whose key was replaced. */
    private static void assertSecretsAreDecrypted(URI server, String token) {
        try (RosterClient admin = ReleasedData.client(server, Credentials.token(token))) {
            admin.security().putUser("reader",
                    new UserRequest(Role.EDITOR, "a password of today", null, List.of("secrets")));
        }
        try (RosterClient reader = ReleasedData.client(server, Credentials.user("reader", "a password of today"))) {
            assertThat(reader.inNamespace("secrets").configs().get("orders").content())
                    .isEqualTo("db.user=ann\ndb.password=hunter2\n");
        }
    }
}
