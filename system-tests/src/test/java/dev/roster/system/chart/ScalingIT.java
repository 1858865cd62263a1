package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.released.ReleasedServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Helm changes the number of members while somebody publishes. Helm, the API server and the controllers are real, and so are the servers;
 * only the node is {@linkplain Kubelet a stand-in}. Each test begins with the chart and the server of the last release.
 */
@ResourceLock(KubernetesApi.RESOURCE)
@Timeout(1800)
@Tag("long")
class ScalingIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private HelmCluster cluster;
    private Witness witness;

    @AfterEach
    void stop() {
        try (var _ = cluster; var _ = witness) {
            System.out.println("Logs are in " + directory);
        }
    }

    @Test
    void fromOneToFiveAndBack() throws Exception {
        installTheLastRelease(KubernetesVersion.NEWEST, 1);
        witness.publishSecret();

        upgradeTo(1);
        upgradeTo(3);
        upgradeTo(5);
        upgradeTo(3);
        upgradeTo(1);

        // On the volumes that were left behind.
        rollBackTo(3);
        assertThat(cluster.bed().containers().claim("data-demo-roster-2").resolve("raft-before-removal")).isDirectory();
        assertThat(cluster.helm("test", "demo")).contains("Succeeded");
        assertThat(cluster.bed().containers().logOf("demo-roster-test")).content()
                .contains("http://demo-roster-2.demo-roster-headless.infra.svc:7400 is ready");
        rollBackTo(1);
    }

    /** The upgrade and the first change of size are one step. */
    @Test
    void fromThreeToOneToFive() throws Exception {
        installTheLastRelease(KubernetesVersion.OLDEST, 3);

        upgradeTo(1);
        witness.publishSecret();
        upgradeTo(5);
    }

    private void installTheLastRelease(KubernetesVersion version, int members) throws Exception {
        cluster = new HelmCluster(version, directory);
        cluster.helm("install", "demo", cluster.chartOf(ReleasedServer.last()), "--set",
                "replicaCount=" + members + ",admin.passwordSecret=sesame,image.tag=" + ReleasedServer.last());
        cluster.awaitRollout(members);
        witness = new Witness(cluster.bed());
    }

    private void upgradeTo(int members) throws IOException, InterruptedException {
        cluster.helm("upgrade", "demo", Chart.FOLDER.toString(), "--reuse-values", "--set",
                "replicaCount=" + members + ",image.tag=");
        cluster.awaitRollout(members);
        System.out.println("helm upgrade: " + witness.check(members));
    }

    private void rollBackTo(int members) throws IOException, InterruptedException {
        cluster.helm("rollback", "demo");
        cluster.awaitRollout(members);
        System.out.println("helm rollback: " + witness.check(members));
    }
}
