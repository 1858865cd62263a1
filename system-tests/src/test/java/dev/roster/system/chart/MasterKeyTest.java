package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key that protects secrets of configuration: there from the first installation, and never another one. */
@ResourceLock(KubernetesApi.RESOURCE)
class MasterKeyTest {

    private static final String PREFIX = "roster-master-1.";
    private static final int SECRET_BYTES = 32;

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    // Several times, as the bytes are random and some of them could mean something to a function of templates.
    @RepeatedTest(5)
    void makesOneAsTheServerReadsIt() throws NoSuchAlgorithmException {
        var text = new String(Base64.getDecoder().decode(madeKey(Chart.render())), US_ASCII);

        assertThat(text).matches(PREFIX + "[A-Za-z0-9_-]{48}\n");
        var bytes = Base64.getUrlDecoder().decode(text.strip().substring(PREFIX.length()));
        var digest = MessageDigest.getInstance("SHA-256");
        digest.update(PREFIX.getBytes(ISO_8859_1));
        digest.update(bytes, 0, SECRET_BYTES);
        assertThat(Arrays.copyOfRange(bytes, SECRET_BYTES, bytes.length)).isEqualTo(Arrays.copyOf(digest.digest(), 4));
    }

    @Test
    void everyInstallationHasItsOwn() {
        assertThat(madeKey(Chart.render())).isNotEqualTo(madeKey(Chart.render()));
    }

    @Test
    void membersReadItFromAFile() {
        var chart = Chart.render();

        assertThat(chart.environment()).containsEntry("ROSTER_SECRETS_MASTERKEYFILE", "/etc/roster/secrets/master-key");
        assertThat(chart.container().items("volumeMounts"))
                .filteredOn(mount -> mount.text("mountPath").equals("/etc/roster/secrets")).hasSize(1);
        assertThat(secretVolume(chart)).isEqualTo("demo-roster-master-key");
    }

    @Test
    void upgradesKeepIt() {
        kubernetes.put("/api/v1/namespaces/infra/secrets/demo-roster-master-key", """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "demo-roster-master-key"},
                 "data": {"master-key": "QUFB"}}""");

        assertThat(madeKey(Chart.render())).isEqualTo("QUFB");
    }

    @Test
    void neitherUninstallingNorARenderingThatSeesNothingLosesIt() {
        var secret = Chart.render().only("Secret", "demo-roster-master-key");

        assertThat(secret.map("metadata.annotations")).isEqualTo(Map.of("helm.sh/resource-policy", "keep"));
        assertThat(secret.get("immutable")).isEqualTo(true);
    }

    @Test
    void afterARotationTheOldOneStaysInTheReleaseAndNoUpgradeReturnsToItByMistake() {
        kubernetes.put("/api/v1/namespaces/infra/secrets/demo-roster-master-key",
                """
                {"apiVersion": "v1", "kind": "Secret", "data": {"master-key": "QUFB"},
                 "metadata": {"name": "demo-roster-master-key", "annotations": {"meta.helm.sh/release-name": "demo"}}}""");
        kubernetes.put("/api/v1/namespaces/infra/secrets/mine",
                """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "mine"}, "data": {"master-key": "QkJC"}}""");
        kubernetes.put("/apis/apps/v1/namespaces/infra/statefulsets/demo-roster",
                """
                {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "demo-roster"},
                 "spec": {"replicas": 3, "template": {"spec": {"volumes": [{"name": "tmp"}, {"name": "secrets", "secret": {"secretName": "mine"}}]}}}}""");

        assertThat(madeKey(Chart.render("secrets: {masterKeySecret: mine}"))).isEqualTo("QUFB");
        assertThatThrownBy(Chart::render).hasMessageContaining("set secrets.masterKeySecret=mine");
        assertThat(secretVolume(Chart.render("secrets: {masterKeySecret: demo-roster-master-key}")))
                .isEqualTo("demo-roster-master-key");
    }

    @Test
    void noUpgradeReplacesAKeyFromTheEnvironmentEvenWhileTheStatefulSetIsDeleted() {
        kubernetes.put("/api/v1/namespaces/infra/pods/demo-roster-0", """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "demo-roster-0"},
                 "spec": {"containers": [{"env": [{"name": "ROSTER_SECRETS_MASTERKEY", "valueFrom": {}}]}]}}""");

        assertThatThrownBy(Chart::render).hasMessageContaining("from the variable ROSTER_SECRETS_MASTERKEY");
        assertThat(secretVolume(Chart.render("secrets: {masterKeySecret: mine}"))).isEqualTo("mine");
    }

    @Test
    void anOwnSecretIsUsedInstead() {
        for (var replicas : new int[]{1, 3}) {
            var chart = Chart.render("{replicaCount: " + replicas + ", secrets: {masterKeySecret: mine}}");

            assertThat(chart.kinds()).doesNotContain("Secret/demo-roster-master-key");
            assertThat(secretVolume(chart)).isEqualTo("mine");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicaCount: 1", "properties: {roster.secrets.master-key-file: /keys/mine}",
            "extraEnv: [{name: ROSTER_SECRETS_MASTERKEY, value: mine}]", "tls: {existingSecret: not-seen-from-here}",
            "secretProperties: {roster.secrets.master-key: {name: mine, key: key}}", "certManager: {members: true}",
            "{extraEnvFrom: [{secretRef: {name: mine}}], secrets: {allowNoMasterKey: true}}"})
    void leavesTheKeyToOthers(String values) {
        var chart = Chart.render(values);

        assertThat(chart.kinds()).doesNotContain("Secret/demo-roster-master-key");
        assertThat(chart.environment()).doesNotContainKey("ROSTER_SECRETS_MASTERKEYFILE");
    }

    // 'helm upgrade --reuse-values' brings the values of the chart that was there before, without those that are new.
    @Test
    void makesOneWithTheValuesOfAnEarlierChart() {
        kubernetes.showItself();

        assertThat(Chart.renderAsGiven("secrets: null").kinds()).contains("Secret/demo-roster-master-key");
    }

    @Test
    void makesOneBesideCertificatesThatItSees() {
        kubernetes.put("/api/v1/namespaces/infra/secrets/mine", """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "mine"}}""");

        assertThat(Chart.render("tls: {existingSecret: mine}").kinds()).contains("Secret/demo-roster-master-key");
    }

    private static String madeKey(Chart chart) {
        return chart.only("Secret", "demo-roster-master-key").map("data").get("master-key").toString();
    }

    private static String secretVolume(Chart chart) {
        return chart.statefulSet().items("spec.template.spec.volumes").stream()
                .filter(volume -> volume.text("name").equals("secrets")).findFirst().orElseThrow()
                .text("secret.secretName");
    }
}
