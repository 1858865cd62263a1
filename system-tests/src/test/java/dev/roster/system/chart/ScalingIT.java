package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Helm changes the number of members while somebody publishes. Helm, the API server and the controllers are real, and so are the servers;
 * only the node is {@linkplain Kubelet played}. Each release begins with the chart and the server of d517db3.
 */
@EnabledIfSystemProperty(named = ControlPlane.TOOLS, matches = ".+")
@ResourceLock(KubernetesApi.RESOURCE)
@Timeout(1800)
@Tag("long")
class ScalingIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private ControlPlane kubernetes;
    private Kubelet kubelet;
    private Witness witness;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : new AutoCloseable[]{witness, kubelet, kubernetes}) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    void fromOneToFiveAndBack() throws Exception {
        installTheFirstChart(KubernetesVersion.NEWEST, 1);
        witness.publishSecret();
        assertThatThrownBy(() -> upgradeTo(3)).hasMessageContaining("Upgrade with replicaCount=1 first");

        upgradeTo(1);
        upgradeTo(3);
        upgradeTo(5);
        upgradeTo(3);
        upgradeTo(1);

        // On the volumes that were left behind.
        rollBackTo(3);
        assertThat(kubelet.containers().claim("data-demo-roster-2").resolve("raft-before-removal")).isDirectory();
        assertThat(kubernetes.helm("test", "demo")).contains("Succeeded");
        assertThat(kubelet.containers().logOf("demo-roster-test")).content()
                .contains("http://demo-roster-2.demo-roster-headless.infra.svc:7400 is ready");
        rollBackTo(1);
    }

    /** Its members do not leave by themselves, nor note that they were removed, and their certificate names three. */
    @Test
    void fromThreeOfTheFirstChart() throws Exception {
        installTheFirstChart(KubernetesVersion.OLDEST, 3);
        assertThatThrownBy(() -> upgradeTo(5)).hasMessageContaining("Upgrade with replicaCount=3 first");

        upgradeTo(1);
        witness.publishSecret();
        upgradeTo(5);
    }

    private void installTheFirstChart(KubernetesVersion version, int members) throws Exception {
        System.out.println("Logs are in " + directory);
        kubernetes = new ControlPlane(version, directory.resolve("kubernetes"));
        kubernetes.startControllers();
        kubelet = new Kubelet(kubernetes, directory.resolve("node"));
        kubernetes.require("POST", "/api/v1/namespaces/infra/secrets", """
                {"metadata": {"name": "sesame"}, "stringData": {"password": "%s"}}""".formatted(Witness.PASSWORD));
        Path chart = directory.resolve("roster-0.1.0.tgz");
        assertThat(new ProcessBuilder("git", "archive", "--format=tgz", "--prefix=roster/", "--output=" + chart,
                "d517db3:helm/roster").directory(Path.of("..").toFile()).start().waitFor()).isZero();

        kubernetes.helm("install", "demo", chart.toString(), "--set",
                "replicaCount=" + members + ",admin.passwordSecret=sesame,image.tag=" + Containers.RELEASED);
        awaitRollout(members);
        witness = new Witness(kubelet.containers());
    }

    private void upgradeTo(int members) throws IOException, InterruptedException {
        kubernetes.helm("upgrade", "demo", Chart.FOLDER.toString(), "--reuse-values", "--set",
                "replicaCount=" + members + ",image.tag=present");
        awaitRollout(members);
        System.out.println("helm upgrade: " + witness.check(members));
    }

    private void rollBackTo(int members) throws IOException, InterruptedException {
        kubernetes.helm("rollback", "demo");
        awaitRollout(members);
        System.out.println("helm rollback: " + witness.check(members));
    }

    private void awaitRollout(int members) {
        await().atMost(Duration.ofMinutes(8)).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            Manifest set = kubernetes.require("GET", "/apis/apps/v1/namespaces/infra/statefulsets/demo-roster", "");
            assertThat(set.find("status.observedGeneration")).isEqualTo(set.get("metadata.generation"));
            assertThat(new Object[]{set.find("status.replicas"), set.find("status.readyReplicas"),
                    set.find("status.updatedReplicas")}).containsOnly(members);
        });
    }
}
