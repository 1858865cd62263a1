package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.image.BuiltImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.util.FileSystemUtils;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

/**
 * Every pod of the chart runs in the images that the Dockerfiles build, with their entry points and its default memory
 * limit. Helm, the API server and the controllers are real; the node is {@linkplain Kubelet a stand-in}.
 */
@Isolated
@Timeout(2400)
@Tag("long")
class ShippedImageIT {
    private static final String CHART = Chart.FOLDER.toString();
    private static final String VERSION = System.getProperty("roster.version");
    private static final String BATCH = "/apis/batch/v1/namespaces/infra";
    private static final String TIMEOUT = "--timeout=10m";
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private HelmCluster cluster;
    private ServiceAccounts accounts;
    private Witness witness;

    @AfterEach
    void stop() throws IOException {
        try (var _ = cluster; var _ = accounts; var _ = witness) {
            System.out.println("Logs are in " + directory);
        }
    }

    /** One story, because starts of servers are expensive. */
    @Test
    void installsTestsShrinksRollsBackAndRestores() throws Exception {
        BuiltImage server = BuiltImage.server();
        cluster = new HelmCluster(KubernetesVersion.NEWEST, directory);
        accounts = new ServiceAccounts(cluster);
        cluster.bed().load("roster:" + VERSION, server);
        cluster.bed().load("roster-controller:" + VERSION, BuiltImage.controller());

        install();
        witness = new Witness(cluster.bed());
        witness.publishSecret();
        assertThat(logOf("demo-roster-apply")).contains("create namespace shop");
        assertThat(cluster.helm("test", "demo", TIMEOUT)).contains("Succeeded");
        addReplicaAndController();

        cluster.helm("upgrade", "demo", CHART, "--reuse-values", "--set=replicaCount=1", "--wait", TIMEOUT);
        cluster.awaitRollout(1);
        cluster.bed().log(witness.check(1));
        cluster.helm("rollback", "demo", "1", "--wait", TIMEOUT);
        cluster.awaitRollout(3);
        cluster.bed().log(witness.check(3));

        witness.close();
        restore(backUp());

        assertThat(Stream.concat(cluster.bed().history().stream(), cluster.bed().workloads().stream()))
                .allSatisfy(pod -> assertThat(pod.exitCodes()).as(pod.name()).allMatch(code -> code == 0));
    }

    private void install() throws IOException, InterruptedException {
        cluster.kubernetes().require("POST", ControlPlane.NAMESPACE + "/secrets", """
                {"metadata": {"name": "backups"}, "stringData": {"username": "admin", "password": "%s"}}"""
                .formatted(Witness.PASSWORD));
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                admin: {passwordSecret: sesame}
                apply: {files: {shop: {namespaces: {shop: {}}}}}
                backup: {enabled: true, existingClaim: backups, userSecret: backups}
                auth: {kubernetes: {enabled: true, applications: ["infra/*=default:*"]}}
                # Three servers that start at once on a busy machine can exceed the default.
                probes: {startupSeconds: 900}
                """);
        cluster.helm("install", "demo", CHART, "--values=" + values, "--wait", TIMEOUT);
    }

    private void addReplicaAndController() throws IOException, InterruptedException {
        cluster.helm("upgrade", "demo", CHART, "--reuse-values", "--wait", TIMEOUT,
                "--set=readReplicas.enabled=true,readReplicas.replicaCount=1",
                "--set=controller.enabled=true,controller.namespaces.infra.restarts=true");
        cluster.awaitRollout(3);
        cluster.bed().log(witness.check(3));
        Pod replica = await().atMost(PATIENCE).until(() -> cluster.bed().readyReplicas(), all -> all.size() == 1)
                .getFirst();
        witness.checkReplica(replica);
        for (String member : List.of("demo-roster-0", replica.name())) {
            assertThat(logOf(member)).contains("Starting AOT-processed", "in a heap of 59")
                    .doesNotContain("AOT cache", "[aot", "may kill it");
        }
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(cluster.bed().workloads())
                .anyMatch(pod -> pod.name().startsWith("demo-roster-controller") && pod.isReady()));

        cluster.helm("upgrade", "demo", CHART, "--reuse-values", "--wait", TIMEOUT,
                "--set=readReplicas.enabled=false,controller.enabled=false");
        cluster.awaitRollout(3);
    }

    /** Does what {@code kubectl create job --from=cronjob/…} does, and returns the file's name. */
    private String backUp() throws IOException {
        Object job = cluster.kubernetes().require("GET", BATCH + "/cronjobs/demo-roster-backup", "")
                .get("spec.jobTemplate.spec");
        cluster.kubernetes().require("POST", BATCH + "/jobs",
                JsonMapper.shared().writeValueAsString(Map.of("metadata", Map.of("name", "now"), "spec", job)));
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(
                () -> cluster.kubernetes().require("GET", BATCH + "/jobs/now", "").find("status.succeeded") != null);
        try (Stream<Path> files = Files.list(cluster.bed().containers().claim("backups"))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".backup")).findFirst()
                    .orElseThrow();
        }
    }

    /** All volumes are lost, and the operator follows the manual. */
    private void restore(String backup) throws IOException, InterruptedException {
        cluster.helm("uninstall", "demo", "--wait", TIMEOUT);
        await().atMost(PATIENCE).until(() -> cluster.bed().members().isEmpty());
        String manifest = Pattern.compile("(?s)```yaml\n(apiVersion: v1\nkind: Pod\n.*?)```")
                .matcher(Files.readString(Path.of("../docs/operating/backup.md"))).results().findFirst().orElseThrow()
                .group(1);
        for (int member = 0; member < 3; member++) {
            FileSystemUtils.deleteRecursively(cluster.bed().containers().claim("data-" + TestBed.podName(member)));
            Object pod = new Yaml().load(manifest.replace("roster-0", TestBed.podName(member)).replace("FILE", backup));
            String name = cluster.kubernetes()
                    .require("POST", ControlPlane.NAMESPACE + "/pods", JsonMapper.shared().writeValueAsString(pod))
                    .name();
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(
                    () -> cluster.kubernetes().find("Pod", name).orElseThrow().text("status.phase"),
                    phase -> phase.matches("Succeeded|Failed"));
        }

        cluster.helm("install", "demo", CHART, "--values=" + directory.resolve("values.yaml"), "--wait", TIMEOUT);
        witness = new Witness(cluster.bed());
        cluster.bed().log(witness.check(3));
        witness.checkReplica(cluster.bed().member(2));
    }

    /** Returns what all pods whose names begin so have printed. */
    private String logOf(String pod) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(cluster.bed().containers().logOf(pod).getParent())) {
            for (Path file : files.filter(one -> one.getFileName().toString().startsWith(pod)).toList()) {
                all.append(Files.readString(file));
            }
        }
        return all.toString();
    }
}
