package dev.roster.system.chart;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Enlarges the volumes with the commands that the chart's error prints. Helm, kubectl, the API server and the controllers are real. There
 * is no node and no storage driver: the test reports pods as ready and claims as bound, and no file system grows.
 */
@Timeout(900)
@Tag("long")
class VolumeResizeIT {

    private static final String CLAIMS = ControlPlane.NAMESPACE + "/persistentvolumeclaims";
    private static final String STATEFUL_SET = "/apis/apps/v1/namespaces/infra/statefulsets/demo-roster";

    @TempDir
    private Path directory;
    @AutoClose
    private ControlPlane kubernetes;

    @ParameterizedTest
    @EnumSource
    void theCommandsInTheErrorEnlargeTheClaimsAndKeepThePods(KubernetesVersion version) throws Exception {
        kubernetes = new ControlPlane(version, directory);
        kubernetes.startControllers();
        kubernetes.require("POST", "/apis/storage.k8s.io/v1/storageclasses", """
                {"metadata": {"name": "fast"}, "provisioner": "example.org/disks", "allowVolumeExpansion": true}""");
        kubernetes.helm("install", "demo", Chart.FOLDER.toString(), "--set=persistence.storageClass=fast");
        IntStream.range(0, 3).forEach(this::reportRunning);
        List<String> pods = pods();

        upgrade("persistence.size=8192Mi");
        assertThatThrownBy(() -> upgrade("persistence.size=8G")).hasMessageContaining("set persistence.size=8Gi");
        assertThatThrownBy(() -> upgrade("persistence.storageClass=slow")).hasMessageContaining("keep their class");

        runTheCommandsInTheErrorOf("persistence.size=20.1Gi");
        assertThatThrownBy(() -> upgrade("persistence.size=20.1Gi,replicaCount=1"))
                .hasMessageContaining("upgrade with the previous replicaCount first");
        reportReady(0, "False");
        assertThatThrownBy(() -> upgrade("persistence.size=20.1Gi,image.tag=next"))
                .hasMessageContaining("would lose its majority");
        reportReady(0, "True");
        upgrade("persistence.size=20.1Gi");
        runTheCommandsInTheErrorOf("persistence.annotations.backup=daily");
        upgrade("persistence.annotations.backup=daily");
        upgrade("");

        await().atMost(TestBed.PATIENCE).untilAsserted(() -> {
            Manifest set = kubernetes.require("GET", STATEFUL_SET, "");
            assertThat(new Object[]{set.find("status.readyReplicas"), set.find("status.updatedReplicas")})
                    .containsOnly(3);
        });
        assertThat(pods()).isEqualTo(pods);
        assertThat(kubernetes.require("GET", CLAIMS, "").items("items")).hasSize(3).allSatisfy(claim -> {
            assertThat(claim.text("spec.resources.requests.storage")).isEqualTo("21582210662400m");
            assertThat(claim.text("metadata.annotations.backup")).isEqualTo("daily");
        });
    }

    private void runTheCommandsInTheErrorOf(String values) throws IOException, InterruptedException {
        Throwable error = catchThrowable(() -> upgrade(values));
        assertThat(error).hasMessageContaining("repeat the upgrade");
        kubernetes.shell(String.valueOf(error.getMessage()).lines().filter(line -> line.startsWith("  kubectl "))
                .collect(joining("\n")));
    }

    private void upgrade(String values) throws IOException, InterruptedException {
        kubernetes.helm("upgrade", "demo", Chart.FOLDER.toString(), "--reuse-values", "--set=" + values);
    }

    private void reportRunning(int ordinal) {
        String pod = TestBed.podName(ordinal);
        await().atMost(TestBed.PATIENCE).until(() -> kubernetes.find("Pod", pod).isPresent());
        reportReady(ordinal, "True");
        kubernetes.require("PATCH", CLAIMS + "/data-" + pod + "/status", """
                {"status": {"phase": "Bound", "capacity": {"storage": "8Gi"}}}""");
    }

    private void reportReady(int ordinal, String status) {
        kubernetes.require("PATCH", ControlPlane.NAMESPACE + "/pods/" + TestBed.podName(ordinal) + "/status", """
                {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "%s"}]}}"""
                .formatted(status));
    }

    private List<String> pods() {
        return kubernetes.require("GET", ControlPlane.NAMESPACE + "/pods", "").items("items").stream()
                .map(pod -> pod.text("metadata.uid")).toList();
    }
}
