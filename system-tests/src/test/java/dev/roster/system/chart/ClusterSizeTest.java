package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.DryRun;
import com.marcnuri.helm.Helm;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The number of members changes while they run, and no step comes too early. */
@ResourceLock(KubernetesApi.RESOURCE)
class ClusterSizeTest {

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @Test
    void adds() {
        rememberCertificates();
        running(3);

        var chart = Chart.render("replicaCount: 5");

        assertThat(chart.statefulSet().get("spec.replicas")).isEqualTo(5);
        assertThat(chart.environment().get("ROSTER_CLUSTER_MEMBERS").split(",")).hasSize(5);
        assertThat(chart.environment()).containsEntry("ROSTER_CLUSTER_JOINSBYITSELF", "true");
    }

    @Test
    void saysHowToFollowIt() {
        rememberCertificates();
        running(3);

        assertThat(notes(5)).contains("kubectl -n infra rollout status statefulset/demo-roster");
        assertThat(notes(3)).doesNotContain("rollout status");
        assertThat(notes(1)).contains("kubectl -n infra delete pvc data-demo-roster-1 data-demo-roster-2");
    }

    @Test
    void refusesMembersThatTheCertificateDoesNotName() {
        kubernetes.put("/api/v1/namespaces/infra/secrets/demo-roster-cluster-tls", """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "demo-roster-cluster-tls"},
                 "data": {"tls.crt": "QUFB", "tls.key": "QkJC", "ca.crt": "Q0ND"}}""");
        running(3);

        assertThatThrownBy(() -> Chart.render("replicaCount: 5")).hasMessageContaining(
                "does not name demo-roster-3.demo-roster-headless.infra.svc").hasMessageContaining(
                        "kubectl -n infra delete secret demo-roster-cluster-tls, upgrade with replicaCount=3");
        assertThat(Chart.render("{replicaCount: 5, tls: {existingSecret: mine}}").kinds())
                .contains("StatefulSet/demo-roster");
    }

    @Test
    void refusesToAddAMemberWithTheDataOfAnEarlierInstallation() {
        rememberCertificates();
        running(3);
        claim(0, "2026-02-01T10:00:00Z");
        claim(4, "2026-01-01T10:00:00Z");

        assertThatThrownBy(() -> Chart.render("replicaCount: 5"))
                .hasMessageContaining("kubectl -n infra delete pvc data-demo-roster-4");
    }

    @Test
    void usesTheVolumeOfARemovedMemberAgain() {
        rememberCertificates();
        running(3);
        claim(0, "2026-01-01T10:00:00Z");
        claim(3, "2026-01-01T10:00:00Z");
        claim(4, "2026-02-01T10:00:00Z");

        assertThat(Chart.render("replicaCount: 5").statefulSet().get("spec.replicas")).isEqualTo(5);
    }

    @Test
    void aSingleServerWaitsForOthers() {
        kubernetes.showItself();

        var chart = Chart.render("replicaCount: 1");

        assertThat(chart.environment()).containsEntry("ROSTER_CLUSTER_JOINSBYITSELF", "true")
                .containsKeys("ROSTER_CLUSTER_TLS_CA", "ROSTER_SECRETS_MASTERKEYFILE");
        assertThat(chart.only("NetworkPolicy", "demo-roster").text("spec.ingress.1.ports.0.port")).isEqualTo("raft");
        rememberCertificates();
        running(1);
        assertThat(Chart.render("replicaCount: 3").statefulSet().get("spec.replicas")).isEqualTo(3);
    }

    @Test
    void aSingleServerOfTheFirstChartIsUpgradedBeforeItGrows() {
        running(1);
        pod(0, "ROSTER_DATADIR");

        assertThatThrownBy(() -> Chart.render("replicaCount: 3"))
                .hasMessageContaining("Upgrade with replicaCount=1 first");
        assertThat(Chart.render("replicaCount: 1").environment()).containsKey("ROSTER_CLUSTER_MEMBERS");
    }

    @ParameterizedTest
    @CsvSource({"5, 3", "3, 1", "7, 1"})
    void removesMembersBeforeTheirPodsGo(int before, int after) {
        running(before);

        var chart = Chart.render("replicaCount: " + after);

        assertThat(hooksOf(chart)).isEqualTo("pre-upgrade,pre-rollback");
        var arguments = chart.pod("shrink").texts("spec.containers.0.args");
        assertThat(arguments).contains("--keep=" + chart.environment().get("ROSTER_CLUSTER_MEMBERS"))
                .as("silence is no reason to go on").doesNotContain("--if-running=true");
        assertThat(arguments.get(2)).startsWith("--remove=demo-roster-" + after + "=").contains("demo-roster-6=");
        assertThat(chart.pod("shrink").text("spec.volumes.1.secret.secretName")).isEqualTo("demo-roster-cluster-tls");
    }

    @Test
    void refusesFewerMembersWhileNoneIsReady() {
        var statefulSet = """
                {"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"replicas": 3}, "status": {"replicas": 3%s}}""";
        kubernetes.put("/apis/apps/v1/namespaces/infra/statefulsets/demo-roster", statefulSet.formatted(""));

        assertThatThrownBy(() -> Chart.render("replicaCount: 1")).hasMessageContainingAll("no member is ready",
                "an upgrade with replicaCount=3", "delete its volume claims");
        assertThat(hooksOf(Chart.render())).isEqualTo("pre-rollback");

        kubernetes.put("/apis/apps/v1/namespaces/infra/statefulsets/demo-roster",
                statefulSet.formatted(", \"readyReplicas\": 2"));
        assertThat(hooksOf(Chart.render("replicaCount: 1"))).contains("pre-upgrade");
    }

    @Test
    void otherUpgradesRunNoJobButCanBeRolledBackTo() {
        running(3);

        var chart = Chart.render();

        assertThat(hooksOf(chart)).isEqualTo("pre-rollback");
        assertThat(chart.pod("shrink").texts("spec.containers.0.args")).contains("--if-running=true");
    }

    @Test
    void outsideTheClusterTheJobIsThereOnlyIfWanted() {
        assertThat(Chart.render().matching("Job")).isEmpty();

        var chart = Chart.render("{jobs: {shrinkAlways: true}, tls: {existingSecret: mine}}");

        assertThat(hooksOf(chart)).contains("pre-upgrade");
        assertThat(chart.pod("shrink").text("spec.serviceAccountName")).as("before the first sync")
                .isEqualTo("default");
    }

    @Test
    void theJobAloneReachesTheMembersPortAndIsNoMember() {
        running(5);
        var chart = Chart.render("backup: {enabled: true, existingClaim: a, tokenSecret: b}");

        var admitted = chart.only("NetworkPolicy", "demo-roster").map("spec.ingress.1.from.1.podSelector.matchLabels");

        assertThat(chart.pods())
                .filteredOn(pod -> pod.map("metadata.labels").entrySet().containsAll(admitted.entrySet()))
                .containsExactly(chart.pod("shrink"));
        var members = chart.statefulSet().map("spec.selector.matchLabels");
        assertThat(chart.pods())
                .filteredOn(pod -> pod.map("metadata.labels").entrySet().containsAll(members.entrySet()))
                .containsExactly(chart.pod("roster"));
    }

    @Test
    void refusesToUpgradeMembersThatAreStopped() {
        running(0);

        assertThatThrownBy(Chart::render).hasMessageContaining("scale statefulset demo-roster --replicas=3");
    }

    private static String hooksOf(Chart chart) {
        return chart.only("Job", "demo-roster-shrink").map("metadata.annotations").get("helm.sh/hook").toString();
    }

    private void claim(int ordinal, String made) {
        kubernetes.put("/api/v1/namespaces/infra/persistentvolumeclaims/data-demo-roster-" + ordinal, """
                {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"creationTimestamp": "%s"}}"""
                .formatted(made));
    }

    private static String notes(int replicas) {
        return new Helm(Chart.FOLDER).install().withName("demo").withNamespace("infra").withKubeVersion("1.31.0")
                .clientOnly().withDryRunOption(DryRun.SERVER).set("replicaCount", replicas).call().getOutput();
    }

    /** Puts those that the chart makes where it finds them again. */
    private void rememberCertificates() {
        var secret = Chart.render().only("Secret", "demo-roster-cluster-tls");
        kubernetes.put("/api/v1/namespaces/infra/secrets/demo-roster-cluster-tls",
                JsonMapper.shared().writeValueAsString(secret.content()));
    }

    private void running(int members) {
        kubernetes.put("/apis/apps/v1/namespaces/infra/statefulsets/demo-roster", """
                {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "demo-roster"},
                 "spec": {"replicas": %d}}""".formatted(members));
        IntStream.range(0, members).forEach(ordinal -> pod(ordinal, "ROSTER_DEPLOYMENT_PODUID"));
    }

    private void pod(int ordinal, String variable) {
        kubernetes.put("/api/v1/namespaces/infra/pods/demo-roster-" + ordinal, """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "demo-roster-%d"},
                 "spec": {"containers": [{"env": [{"name": "%s"}]}]},
                 "status": {"conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(ordinal, variable));
    }
}
