package dev.roster.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.ImageMemory;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes keeps its state in Roster, and signs in with a client certificate. */
@Tag("long")
@Timeout(1200)
class KubernetesIT {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir
    private static Path certificates;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private TlsCluster roster;
    private Kubernetes kubernetes;

    @BeforeAll
    static void createCertificates() throws Exception {
        Tools.requireFromConda("kube-apiserver");
        TlsCluster.createCertificates(certificates);
    }

    @BeforeEach
    void prepare() {
        roster = new TlsCluster(certificates);
        kubernetes = new Kubernetes(certificates, folder);
    }

    @AfterEach
    void stop() {
        kubernetes.close();
        roster.close();
    }

    @Test
    void controllersWorkThroughAKilledLeaderAndARestartOfAllMembers() throws IOException {
        roster.start(3, RosterProcess::builder);
        kubernetes.startApiServer(roster.endpoints());
        kubernetes.startControllerManager();
        kubernetes.send("POST", DEPLOYMENTS,
                """
                {"metadata": {"name": "shop"}, "spec": {"selector": {"matchLabels": {"app": "shop"}}, "template": {
                  "metadata": {"labels": {"app": "shop"}}, "spec": {"containers": [{"name": "shop", "image": "shop"}]}}}}""");
        List<String> first = scaleTo(3);

        roster.killLeader();
        List<String> second = scaleTo(6);
        assertThat(second).containsAll(first);
        assertNothingWasRejected();

        roster.restartAll();
        assertThat(scaleTo(9)).containsAll(second);

        kubernetes.send("DELETE", DEPLOYMENTS + "/shop", "");
        HttpsClient.eventually("the garbage collector has deleted the pods",
                () -> assertThat(kubernetes.names(PODS)).isEmpty());
        HttpsClient.eventually("the API server compacts",
                () -> assertThat(roster.series("roster_protocol_calls_seconds_count"))
                        .anyMatch(line -> line.contains("\"kv.compact\"") && line.contains("\"done\"")));
        HttpsClient.eventually("the API server is ready", () -> kubernetes.send("GET", "/readyz", ""));
        assertThat(kubernetes.send("GET", "/metrics", "").lines())
                .as("lists from the watch cache, which need a recent version of etcd")
                .anyMatch(line -> line.startsWith("apiserver_watch_cache_consistent_read_total")
                        && line.contains("fallback=\"false\"") && line.contains("success=\"true\""));
        kubernetes.assertRunning();
        assertNothingWasRejected();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void apiServerRestartsWith200MegabytesOfOneResource() throws IOException {
        roster.start(1, ImageMemory::member);
        kubernetes.startApiServer(roster.endpoints());
        List<String> names = IntStream.range(0, 400).mapToObj("large-%03d"::formatted).toList();
        for (String name : names) {
            kubernetes.send("POST", CONFIG_MAPS, """
                    {"metadata": {"name": "%s"}, "data": {"text": "%s"}}""".formatted(name, "x".repeat(500_000)));
        }

        kubernetes.kill();
        long began = System.nanoTime();
        kubernetes.startApiServer(roster.endpoints());
        Duration restart = Duration.ofNanos(System.nanoTime() - began);

        HttpsClient.eventually("its cache has them all",
                () -> assertThat(kubernetes.names(CONFIG_MAPS + "?resourceVersion=0"))
                        .containsExactlyInAnyOrderElementsOf(names));
        assertThat(kubernetes.names(CONFIG_MAPS)).isEqualTo(names);
        long peak = ImageMemory.peakMib(roster.first());
        System.out.printf(
                "With 200 MB of config maps: the API server is ready after %d s, the member's peak is %d MiB%n",
                restart.toSeconds(), peak);
        assertThat(peak).isLessThan(ImageMemory.LIMIT_MIB);
        assertNothingWasRejected();
    }

    /**
     * The checks of the machine as a node are ignored, those of external etcd are not. It contacts nothing but Roster: a
     * dry run pulls no image, the version is given, the container runtime's socket does not exist, and it finds none of
     * the system's programs.
     */
    @Test
    void kubeadmAcceptsRosterAsExternalEtcd() throws Exception {
        Path kubeadm = Tools.requireFromConda("kubeadm");
        roster.start(1, RosterProcess::builder);
        Path config = Files.writeString(folder.resolve("kubeadm.yaml"), """
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: InitConfiguration
                localAPIEndpoint: {bindPort: %4$d}
                nodeRegistration:
                  name: localhost
                  criSocket: unix://%1$s/absent.sock
                  imagePullPolicy: Never
                  ignorePreflightErrors: [IsPrivilegedUser, CRI, NumCPU, Mem, SystemVerification, Port-10250, Port-10257, Port-10259,
                    FileContent--proc-sys-net-ipv4-ip_forward, FileExisting-losetup, FileExisting-mount, FileExisting-cp]
                ---
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: ClusterConfiguration
                kubernetesVersion: v1.34.3
                certificatesDir: %1$s/pki
                etcd:
                  external:
                    endpoints: ["%3$s"]
                    caFile: %2$s/server/ca.crt
                    certFile: %2$s/client/tls.crt
                    keyFile: %2$s/client/tls.key
                """.formatted(folder, certificates, roster.endpoints(), FreePorts.next()));
        ProcessBuilder builder = new ProcessBuilder(kubeadm.toString(), "init", "phase", "preflight", "--dry-run",
                "--v=1", "--config=" + config).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", String.valueOf(kubeadm.getParent()), "KUBEADM_INIT_DRYRUN_DIR",
                folder.toString(), "GODEBUG", "netdns=go"));

        Process preflight = builder.start();
        String output = new String(preflight.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(preflight.waitFor()).as(output).isZero();
        assertThat(output).contains("validating the external etcd version", "Would pull")
                .doesNotContain("ExternalEtcd");
    }

    /** Returns the pods once the controllers have created them. */
    private List<String> scaleTo(int replicas) {
        HttpsClient.eventually("there are " + replicas + " pods; the logs are in " + folder, () -> {
            kubernetes.send("PATCH", DEPLOYMENTS + "/shop", "{\"spec\": {\"replicas\": " + replicas + "}}");
            assertThat(kubernetes.names(PODS)).hasSize(replicas);
        });
        return kubernetes.names(PODS);
    }

    private void assertNothingWasRejected() {
        assertThat(roster.series("roster_protocol_rejected_total")).isNotEmpty()
                .allMatch(line -> line.endsWith(" 0.0"));
        assertThat(roster.series("roster_protocol_calls_seconds_count")).noneMatch(line -> line.contains("forbidden"));
    }
}
