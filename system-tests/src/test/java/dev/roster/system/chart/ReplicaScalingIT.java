package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Read replicas under real Helm and controllers. No autoscaler runs: the test sets the scale subresource, as one would. */
@ResourceLock(KubernetesApi.RESOURCE)
@Timeout(1800)
@Tag("long")
class ReplicaScalingIT {

    private static final int VOTERS = Integer.getInteger("roster.chart.voters", 1);

    @Test
    void replicasComeAndGoWithoutTheVoters(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (HelmCluster cluster = new HelmCluster(KubernetesVersion.NEWEST, directory)) {
            cluster.helm("install", "demo", Chart.FOLDER.toString(), "--set",
                    "admin.passwordSecret=sesame,probes.periodSeconds=2,replicaCount=" + VOTERS);
            cluster.awaitRollout(VOTERS);
            try (Witness witness = new Witness(cluster.bed())) {
                witness.publishSecret();
                cluster.helm("upgrade", "demo", Chart.FOLDER.toString(), "--reuse-values", "--set",
                        "readReplicas.enabled=true,readReplicas.autoscaling.enabled=true");
                cluster.awaitRollout(VOTERS);
                witness.check(VOTERS);
                List<String> voters = cluster.ofMembers(VOTERS, "metadata.uid");

                scale(cluster, witness, 2);
                Pod lost = cluster.bed().readyReplicas().getFirst();
                System.out.println("The replica at " + lost.address() + " vanishes");
                lost.vanish();
                cluster.kubernetes().require("DELETE", ControlPlane.NAMESPACE + "/pods/" + lost.name(), "");
                await().atMost(TestBed.PATIENCE).until(() -> !witness.listedReplicas().contains(lost.name()));
                scale(cluster, witness, 2);
                scale(cluster, witness, 0);

                System.out.println(witness.check(VOTERS));
                assertThat(cluster.ofMembers(VOTERS, "metadata.uid")).isEqualTo(voters);
                assertThat(cluster.bed().history()).flatMap(Pod::exitCodes).isEmpty();
            }
        }
    }

    private static void scale(HelmCluster cluster, Witness witness, int replicas) {
        cluster.kubernetes().require("PATCH", "/apis/apps/v1/namespaces/infra/deployments/demo-roster-replica/scale",
                "{\"spec\": {\"replicas\": %d}}".formatted(replicas));
        await().atMost(TestBed.PATIENCE).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.bed().readyReplicas()).hasSize(replicas).extracting(Pod::name)
                        .containsExactlyInAnyOrderElementsOf(witness.listedReplicas()));
        cluster.bed().readyReplicas().forEach(witness::checkReplica);
    }
}
