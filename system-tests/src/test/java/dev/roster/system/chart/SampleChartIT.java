package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.system.chart.PodNetwork.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.json.JsonMapper;

/**
 * The samples' chart beside Roster's, installed as config-samples/README.md says, but in one namespace and with one pod
 * of each, so that no other can cover for it. Helm, the API server, its tokens, the controllers and the applications
 * are real; the node is {@linkplain Kubelet a stand-in}.
 * {@code -Droster.sample.values=a=1,b=2} changes values of the samples' chart.
 */
@Isolated
@Timeout(1800)
@Tag("long")
class SampleChartIT {

    private static final Path SAMPLES = SampleChartTest.FOLDER.getParent();
    private static final String APPS = "/apis/apps/v1/namespaces/infra";
    private static final String STRANGER = "default";
    private static final String WAIT = "--wait";
    private static final String TIMEOUT = "--timeout=10m";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private HelmCluster cluster;
    private ServiceAccounts accounts;

    @AfterEach
    void stop() throws IOException {
        try (var _ = cluster; var _ = accounts) {
            System.out.println("Logs are in " + directory);
        }
    }

    @BeforeEach
    @Timeout(1800)
    void install() throws Exception {
        Tools.require("curl");
        cluster = new HelmCluster(KubernetesVersion.NEWEST, directory);
        accounts = new ServiceAccounts(cluster);
        installRoster();
        cluster.helm("install", "samples", SampleChartTest.FOLDER.toString(), WAIT, TIMEOUT,
                "--set=roster.addresses={http://%s:7400,http://%s:7400}".formatted(TestBed.SERVICE_NAME,
                        TestBed.dnsName(0)),
                "--set=applications.orders.replicas=1,applications.inventory.replicas=1",
                "--set=" + System.getProperty("roster.sample.values", ""));
    }

    /** One story, because starts of applications are expensive. */
    @Test
    void applicationsSignInAsTheirServiceAccountsAndARolloutLosesNoRequest() throws Exception {
        assertThat(get(pods("orders").getFirst(), "/greeting").body()).isEqualTo("Hello from Roster");

        onlyTheRightAccountGetsIn();
        aRolloutLosesNoRequest();
        Pod inventory = pods("inventory").getFirst();
        readinessFollowsTheTokenInTheVolume(inventory);
        aCrashLosesRequestsButRecoversWithoutRoster(inventory);
    }

    /** No running pod notices a missing key store, and no new one can start with it. */
    @Test
    void allPodsAreReplacedAfterAFatalChangeWithoutLosingARequest() throws Exception {
        List<Pod> before = Stream.concat(pods("orders").stream(), pods("inventory").stream()).toList();
        String admin = "Basic " + Base64.getEncoder().encodeToString(("admin:" + Witness.PASSWORD).getBytes(UTF_8));
        BiFunction<String, String, Response> api = (request, body) -> cluster.bed().network()
                .call(cluster.bed().member(0).address(), Pod.HTTP_PORT, request, admin, body, TestBed.PATIENCE);
        ServiceLoad load = loadOnOrders();
        Duration untilFinding;
        try (load) {
            awaitRequests(load);
            assertThat(api.apply("PUT /api/v1/namespaces/default/configs/application-default", """
                    {"format": "properties", "content": "server.ssl.key-store=/keys/missing.p12"}""").isSuccess())
                    .isTrue();

            Instant began = Instant.now();
            cluster.helm("upgrade", "samples", SampleChartTest.FOLDER.toString(), "--reuse-values",
                    "--set=image.tag=next");
            eventually().until(() -> api.apply("GET /api/v1/namespaces/default/overview", "").body()
                    .contains("server.ssl.key-store: "));
            untilFinding = Duration.between(began, Instant.now());
            eventually().until(() -> before.stream().noneMatch(pod -> pod.sandbox().isOpen()));
            awaitRequests(load);
        }

        System.out.printf(
                "Fatal change: %d requests succeeded, %d failed; the finding came %d s after the rollout began%n",
                load.succeeded(), load.failures().size(), untilFinding.toSeconds());
        assertThat(load.failures()).isEmpty();
        assertThat(Stream.concat(pods("orders").stream(), pods("inventory").stream())).hasSize(2)
                .allMatch(pod -> pod.isReady() && pod.exitCodes().size() <= 1);
    }

    @Test
    void theCanaryRecipeLosesNoRequest() throws Exception {
        CanaryRecipe recipe = new CanaryRecipe(cluster, directory);
        recipe.run("Set up once", "1.0");
        ServiceLoad load = loadOnOrders();
        try (load) {
            recipe.run("Start the canary", "2.0", "5,25,50", "50 --interval=10s\n"
                    + "roster config set roster.routing.inventory canary.min-calls=50 canary.max-latency-ratio=1000");
            assertThat(recipe.run("Promote", "2.0")).contains("promoted");
            awaitOnlyVersion("2.0");

            recipe.run("Start the canary", "3.0", "5,25,50", "50 --interval=1h");
            recipe.run("Roll back", "3.0");
            awaitRequests(load);
            // It stays registered for its TTL, so any request to it would fail.
            pods("inventory-canary").getLast().crash();
            awaitRequests(load);
            recipe.run("Promote", "3.0");
            awaitOnlyVersion("2.0");

            recipe.run("Deploy without a canary", "2.1");
            awaitOnlyVersion("2.1");
            awaitRequests(load);
        }
        System.out.printf("Canary recipe: %d requests succeeded, %d failed%n", load.succeeded(),
                load.failures().size());
        assertThat(load.failures()).isEmpty();
    }

    private void awaitOnlyVersion(String version) {
        String token = accounts.token("orders", "roster");
        eventually().untilAsserted(() -> assertThat(JsonMapper.shared()
                .readTree(callRoster(token, "GET /api/v1/namespaces/default/services/inventory", "").body())
                .path("instances").values()).extracting(one -> one.at("/metadata/version").asString(""))
                .containsExactly(version));
    }

    private static void awaitRequests(ServiceLoad load) {
        int soFar = load.succeeded() + load.failures().size();
        eventually().until(() -> load.succeeded() + load.failures().size() > soFar + 100);
    }

    private void installRoster() throws IOException, InterruptedException {
        Path values = Files.writeString(directory.resolve("roster-values.yaml"),
                Files.readString(SAMPLES.resolve("roster-values.yaml")).replace("shop/", "infra/"));
        cluster.helm("install", "demo", Chart.FOLDER.toString(), "--values=" + values,
                "--set=replicaCount=1,admin.passwordSecret=sesame", WAIT, TIMEOUT);
        cluster.bed().startClient("setup", List.of("sh", "-c", """
                "$0/create-applications.sh" "$1" && "$0/load-configuration.sh" "$1"; echo "exit code $?"
                """, SAMPLES.toString(), Files.writeString(directory.resolve("password"), Witness.PASSWORD).toString()),
                Map.of("PATH", System.getenv("PATH"), "ROSTER_URL", "http://" + TestBed.dnsName(0) + ":7400"));
        eventually().until(() -> log("setup").contains("exit code"));
        assertThat(log("setup")).contains("exit code 0");
    }

    private void onlyTheRightAccountGetsIn() {
        String lookup = "GET /api/v1/namespaces/default/services/inventory";
        assertThat(callRoster(accounts.token("orders", "roster"), lookup, "").body())
                .contains(pods("inventory").stream().map(Pod::address).toList());
        assertThat(callRoster(accounts.token(STRANGER, "roster"), lookup, "").status()).isEqualTo(401);
        assertThat(callRoster(accounts.token("orders"), lookup, "").status()).as("another audience").isEqualTo(401);
        assertThat(callRoster(accounts.token("orders", "roster"),
                "PUT /api/v1/namespaces/default/services/inventory/instances/false", """
                        {"host": "127.0.0.1", "port": 1}""").status()).isEqualTo(403);
    }

    private void aRolloutLosesNoRequest() throws IOException, InterruptedException {
        List<Pod> before = Stream.concat(pods("orders").stream(), pods("inventory").stream()).toList();
        List<String> firstOrders = pods("orders").stream().map(Pod::name).toList();
        ServiceLoad load = loadOnOrders();
        try (load) {
            eventually().until(() -> load.succeeded() + load.failures().size() > 100);

            cluster.kubernetes().require("PATCH", APPS + "/deployments/orders", """
                    {"spec": {"template": {"spec": {"serviceAccountName": "%s"}}}}""".formatted(STRANGER));
            Pod denied = eventually().until(() -> pods("orders").getLast(), pod -> !pod.exitCodes().isEmpty());
            assertThat(log(denied.name())).contains("APPLICATION FAILED TO START");
            assertThat(before).as("pods from before the wrong account").allMatch(Pod::isReady);

            // Helm 4 does not otherwise change a field that was edited outside it.
            cluster.helm("upgrade", "samples", SampleChartTest.FOLDER.toString(), "--reuse-values", "--force-conflicts",
                    "--set=image.tag=next", WAIT, TIMEOUT);
            eventually().until(() -> before.stream().noneMatch(pod -> pod.sandbox().isOpen()));
            awaitRequests(load);
        }
        cluster.bed().log("Rollout of %d pods: %d requests succeeded, %d failed; by pod: %s".formatted(before.size(),
                load.succeeded(), load.failures().size(), load.successes()));
        assertThat(load.failures()).isEmpty();
        assertThat(load.successes()).containsKeys(firstOrders.toArray(String[]::new))
                .containsKeys(pods("orders").stream().map(Pod::name).toArray(String[]::new));
        assertThat(log("events")).doesNotContain("is killed at the end of its grace period");
    }

    /** A token is valid for ten minutes at least, so only one that is denied shows that the file is read again. */
    private void readinessFollowsTheTokenInTheVolume(Pod inventory) throws IOException {
        accounts.replaceToken(inventory.name(), STRANGER);
        eventually().until(() -> !inventory.isReady());

        accounts.replaceToken(inventory.name(), "inventory");
        eventually().until(inventory::isReady);
        assertThat(inventory.exitCodes()).isEmpty();
    }

    /** Also the control: neither the load nor orders hides a failure by a retry. */
    private void aCrashLosesRequestsButRecoversWithoutRoster(Pod inventory) {
        Pod roster = cluster.bed().member(0);
        cluster.kubernetes().require("PATCH", APPS + "/statefulsets/demo-roster", """
                {"spec": {"replicas": 0}}""");
        eventually().until(() -> !roster.sandbox().isOpen());
        try (ServiceLoad load = loadOnOrders()) {
            eventually().until(() -> load.succeeded() + load.failures().size() > 100);
            assertThat(load.failures()).as("failures without Roster").isEmpty();

            inventory.crash();
            eventually().until(() -> !load.failures().isEmpty());
            assertThat(load.failures().getFirst()).contains("inventory does not answer");
        }
        eventually().until(() -> get(inventory, "/stock/tea").isSuccess() || inventory.exitCodes().size() > 1);
        assertThat(inventory.exitCodes()).as(() -> log(inventory.name())).hasSize(1);
        assertThat(log(inventory.name())).contains("is the last good copy");
        assertThat(pods("orders")).allMatch(Pod::isReady);
    }

    private ServiceLoad loadOnOrders() {
        eventually().until(() -> cluster.kubernetes().require("GET", ControlPlane.NAMESPACE + "/endpoints/orders", "")
                .find("subsets.0.addresses") != null);
        return new ServiceLoad(cluster, "orders", "GET /orders/tea");
    }

    /** Returns the pods that an application has now, oldest first. */
    private List<Pod> pods(String application) {
        return cluster.bed().workloads().stream()
                .filter(pod -> pod.name().startsWith(application + "-") && pod.sandbox().isOpen()).toList();
    }

    private Response get(Pod pod, String path) {
        return cluster.bed().network().call(pod.address(), pod.port(), "GET " + path, "", "", TestBed.PATIENCE);
    }

    private Response callRoster(String token, String request, String body) {
        return cluster.bed().network().call(cluster.bed().member(0).address(), Pod.HTTP_PORT, request,
                "Bearer " + token, body, TestBed.PATIENCE);
    }

    private String log(String pod) {
        return contentOf(cluster.bed().containers().logOf(pod).toFile());
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofMillis(500));
    }
}
