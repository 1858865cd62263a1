package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The controller as Helm installs it, in a pod of the {@link TestBed}, with the samples as real applications. */
@Isolated
@Timeout(1800)
@Tag("long")
class ControllerChartIT {
    private static final String INVENTORY = "/apis/apps/v1/namespaces/infra/deployments/inventory";
    private static final String ROSTER = "http://" + TestBed.dnsName(0) + ":7400";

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

    /** One story, because starts of applications are expensive. */
    @Test
    void joinsPodsAndMachines() throws Exception {
        cluster = new HelmCluster(KubernetesVersion.NEWEST, directory);
        accounts = new ServiceAccounts(cluster);
        install();
        aMachineCallsAPodThatOnlyItsEndpointSliceNames();
        aSecretIsReadAsAServiceAccount();
        aPropertyRestartsThePodWhichThenRegistersItself();
    }

    private void install() throws IOException, InterruptedException {
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                replicaCount: 1
                admin: {passwordSecret: sesame}
                auth:
                  kubernetes: {enabled: true, applications: ["infra/*=default:*"], secretNamespaces: [default]}
                controller:
                  enabled: true
                  namespaces:
                    infra: {services: [orders], restarts: true, secrets: {items: [db], serviceAccount: inventory}}
                """);
        cluster.helm("install", "demo", Chart.FOLDER.toString(), "--values=" + values, "--wait", "--timeout=10m");
        roster("PUT", "/applications/inventory", Map.of());
        roster("PUT", "/configs/inventory", Map.of("format", "yaml", "content", "roster.discovery.register: false\n"));
        cluster.helm("install", "samples", SampleChartTest.FOLDER.toString(), "--wait", "--timeout=10m",
                "--set=applications.orders=null,applications.inventory.replicas=1,applications.inventory.service=true",
                "--set=roster.addresses={" + ROSTER + "}");
    }

    private void aMachineCallsAPodThatOnlyItsEndpointSliceNames() throws IOException {
        assertThat(roster("GET", "/services", "").get("items")).isEmpty();
        cluster.kubernetes().require("PATCH", ControllerBed.SERVICES + "/inventory", """
                {"metadata": {"labels": {"roster.dev/export": "true"}}}""");
        roster("PUT", "/applications/orders", Map.of());
        String token = roster("POST", "/applications/orders/tokens", Map.of("description", "test")).get("secret")
                .asString();
        String machine = cluster.bed().startClient("machine", Images.entryPoint("orders-sample:any").orElseThrow(),
                Map.of("ROSTER_CLIENT_ADDRESSES", ROSTER, "ROSTER_CLIENT_TOKEN", token,
                        "ROSTER_CLIENT_LASTGOOD_DIRECTORY", "last-good"));

        eventually(() -> assertThat(
                cluster.bed().network().call(machine, 8080, "GET /orders/book", "", "", TestBed.PATIENCE).status())
                .isEqualTo(200));
        assertThat(instances()).singleElement().satisfies(instance -> {
            assertThat(instance.get("id").asString()).isEqualTo("kubernetes:" + pods().getFirst().address() + ":8081");
            assertThat(instance.get("zone").asString()).isEqualTo("bed-a");
        });
        eventually(() -> assertThat(ControllerBed.readyAddresses(cluster.kubernetes()
                .require("GET", ControllerBed.SLICES + "?labelSelector=kubernetes.io/service-name=orders", "")
                .items("items")))
                .containsExactly(machine));
    }

    private void aSecretIsReadAsAServiceAccount() throws IOException, InterruptedException {
        roster("PUT", "/configs/db", Map.of("format", "text", "content", "{secret}sesame{/secret}"));
        roster("PUT", "/grants/application:default:inventory",
                Map.of("grants", List.of(Map.of("role", "reader", "kind", "items", "name", "db"))));
        eventually(() -> assertThat(cluster.kubernetes().find("Secret", "db").orElseThrow().text("data.db"))
                .asBase64Decoded().asString().isEqualTo("sesame"));

        cluster.helm("upgrade", "demo", Chart.FOLDER.toString(), "--reuse-values", "--timeout=10m");
        assertThat(cluster.kubernetes().find("Secret", "db").orElseThrow().find("data.db")).as("after an upgrade")
                .isNotNull();
    }

    private void aPropertyRestartsThePodWhichThenRegistersItself() {
        cluster.kubernetes().require("PATCH", INVENTORY,
                "{\"metadata\": {\"labels\": {\"roster.dev/restart\": \"true\"}}}");
        roster("PUT", "/configs/inventory", Map.of("format", "yaml", "content", "server.tomcat.accept-count: 77\n"),
                "If-Match: \"1\"");

        eventually(() -> assertThat(roster("GET", "/controllers", "").at("/controllers/0/report/rollouts/0").toString())
                .contains("\"version\":2", "properties", "complete"));
        eventually(() -> assertThat(instances()).singleElement().satisfies(instance -> {
            assertThat(instance.get("host").asString()).isEqualTo(pods().getLast().address());
            assertThat(instance.get("id").asString()).doesNotStartWith("kubernetes:");
        }));
        assertThat(pods()).hasSize(2);
    }

    private JsonNode instances() {
        return roster("GET", "/services/inventory", "").get("instances");
    }

    private List<Pod> pods() {
        return cluster.bed().workloads().stream().filter(pod -> pod.name().startsWith("inventory-")).toList();
    }

    private JsonNode roster(String method, String path, Object body, String... headers) {
        var response = cluster.bed().network().call(cluster.bed().member(0).address(), Pod.HTTP_PORT,
                method + " /api/v1/namespaces/default" + path,
                "Basic " + Base64.getEncoder().encodeToString(("admin:" + Witness.PASSWORD).getBytes(UTF_8)),
                body.equals("") ? "" : JsonMapper.shared().writeValueAsString(body), TestBed.PATIENCE, headers);
        assertThat(response.isSuccess()).as("%s %s: %s", method, path, response).isTrue();
        return JsonMapper.shared().readTree(response.body());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TestBed.PATIENCE).pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .untilAsserted(assertion);
    }
}
