package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.system.released.ReleasedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A release of three members is installed, repaired and upgraded by Helm alone, in a namespace that enforces the Pod
 * Security Standard 'restricted'. Helm, the API server, the controllers and the servers are real; the node is
 * {@linkplain Kubelet a stand-in}. Each test tells a long story, because starts of servers are expensive.
 */
@Isolated
@Timeout(3600)
@Tag("long")
class HelmReleaseIT {

    private static final String CHART = Chart.FOLDER.toString();
    private static final String IMAGE = "roster:" + System.getProperty("roster.version");

    /** Three servers that start at once on a busy machine can exceed the default of the startup probe. */
    private static final String VALUES = "--set=admin.passwordSecret=sesame,probes.startupSeconds=900";
    private static final String WRONG_IMAGE = "--set=image.repository=rooster";
    private static final String WRONG_SETTING = "--set=properties.roster\\.audit\\.max-entries=none";
    private static final String NO_IDS = "--set=podSecurityContext.runAsUser=null,"
            + "podSecurityContext.runAsGroup=null,podSecurityContext.fsGroup=null";
    private static final String WAIT = "--wait";
    private static final String TIMEOUT = "--timeout=30m";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private HelmCluster cluster;
    private Witness witness;

    @BeforeEach
    void start() throws Exception {
        cluster = new HelmCluster(KubernetesVersion.NEWEST, directory);
    }

    @AfterEach
    void stop() {
        try (var _ = cluster; var _ = witness) {
            System.out.println("Logs are in " + directory);
        }
    }

    @Test
    void helmRepairsABrokenInstallAndABrokenUpgrade() throws Exception {
        assertThatThrownBy(() -> cluster.helm("install", "demo", CHART, VALUES, NO_IDS, WRONG_IMAGE, WAIT,
                "--timeout=5s")).hasMessageContaining("context deadline exceeded");
        awaitWaiting("ImagePullBackOff", "ImagePullBackOff", "ImagePullBackOff");

        // Without the repair the controller replaces the last pod only.
        cluster.helm("upgrade", "demo", CHART, VALUES, NO_IDS, WRONG_SETTING);
        await().atMost(TestBed.PATIENCE).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.ofMembers(3, "spec.containers.0.image")).containsOnly(IMAGE));
        await("all members have failed").atMost(Duration.ofMinutes(10))
                .until(() -> cluster.bed().members().stream().filter(pod -> !pod.exitCodes().isEmpty()).count() == 3);

        cluster.helm("upgrade", "demo", CHART, VALUES, NO_IDS, WAIT, TIMEOUT);
        assertAssignedIds();
        assertHelmTestSucceeds();
        witness = new Witness(cluster.bed());
        witness.publishSecret();

        List<String> majority = cluster.ofMembers(2, "metadata.uid");
        breakTheLastMember();
        cluster.helm("rollback", "demo", WAIT, TIMEOUT);
        checkData();

        breakTheLastMember();
        cluster.helm("upgrade", "demo", CHART, VALUES, NO_IDS, WAIT, TIMEOUT);
        checkData();
        assertThat(cluster.ofMembers(2, "metadata.uid")).as("the pods of the majority").isEqualTo(majority);
    }

    @Test
    void anUpgradeFromTheLastReleaseKeepsDataAndKeys() throws Exception {
        ReleasedServer release = ReleasedServer.last();
        cluster.helm("install", "demo", cluster.chartOf(release), VALUES, "--set=image.tag=" + release, WAIT,
                TIMEOUT);
        witness = new Witness(cluster.bed());
        witness.publishSecret();
        checkData();
        List<Object> keys = keys();

        cluster.helm("upgrade", "demo", CHART, "--reuse-values", "--set=image.tag=", WAIT, TIMEOUT);
        assertThat(cluster.ofMembers(3, "spec.containers.0.image")).containsOnly(IMAGE);
        assertThat(identities()).containsOnly("7400:7400:7400");
        checkData();

        // With today's defaults, and as another user than the one who owns the files in the volumes.
        cluster.helm("upgrade", "demo", CHART, VALUES, NO_IDS, WAIT, TIMEOUT);
        assertAssignedIds();
        checkData();
        assertThat(keys().equals(keys)).as("the master key and the members' certificate are kept").isTrue();
        assertHelmTestSucceeds();
    }

    private void breakTheLastMember() throws IOException, InterruptedException {
        cluster.helm("upgrade", "demo", CHART, VALUES, NO_IDS, WRONG_IMAGE);
        awaitWaiting("", "", "ImagePullBackOff");
        witness.awaitPublications();
    }

    private void awaitWaiting(String... reasons) {
        await().atMost(TestBed.PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(
                () -> assertThat(cluster.ofMembers(3, "status.containerStatuses.0.state.waiting.reason"))
                        .containsExactly(reasons));
    }

    private void checkData() {
        cluster.bed().log(witness.check(3));
    }

    private void assertHelmTestSucceeds() throws IOException, InterruptedException {
        assertThat(cluster.helm("test", "demo", TIMEOUT)).contains("Succeeded");
        assertThat(cluster.bed().containers().logOf("demo-roster-test")).content().contains(
                "http://" + TestBed.SERVICE_NAME + ":7400 is ready", "http://" + TestBed.dnsName(2) + ":7400 is ready");
    }

    private void assertAssignedIds() {
        assertThat(identities()).hasSize(3).allMatch(identity -> identity.matches("(1\\d{9}):0:\\1"));
    }

    private List<String> identities() {
        return cluster.bed().members().stream().map(Pod::identity).toList();
    }

    private List<Object> keys() {
        return List.of(cluster.kubernetes().find("Secret", "demo-roster-master-key").orElseThrow().get("data"),
                cluster.kubernetes().find("Secret", "demo-roster-cluster-tls").orElseThrow().get("data"));
    }
}
