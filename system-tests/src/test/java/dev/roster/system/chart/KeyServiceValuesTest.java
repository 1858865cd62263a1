package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.settings.RosterProperties;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the values for Vault and AWS KMS render, bound to the server's own property classes. */
@ResourceLock(KubernetesApi.RESOURCE)
class KeyServiceValuesTest {
    private static final String TRANSIT = "transit: {address: 'https://127.0.0.1:1', role: roster}";

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @Test
    void everyValueReachesTheServerAndTheKeyFileStays() {
        var chart = Chart.render("""
                secrets:
                  provider: aws-kms
                  awsKms: {key: alias/roster, region: eu-central-1, endpoint: "http://127.0.0.1:1"}
                  transit: {address: "https://127.0.0.1:1", namespace: shop, auth: approle, authMount: machines, role: id,
                            credentialSecret: secret-id, caSecret: vault-ca}""");

        var bound = bind(chart);
        assertThat(bound.provider()).isEqualTo("aws-kms");
        assertThat(bound.masterKeyFile()).isNotNull();
        assertThat(bound.awsKms()).hasNoNullFieldsOrProperties();
        assertThat(bound.transit()).hasNoNullFieldsOrProperties();
        assertThat(sourceOf(chart, bound.transit().caFile()).text("secret.name")).isEqualTo("vault-ca");
        assertThat(sourceOf(chart, bound.transit().credentialFile()).text("secret.name")).isEqualTo("secret-id");
        assertThat(chart.statefulSet().toString()).doesNotContain("serviceAccountToken=");
    }

    @ParameterizedTest
    @ValueSource(strings = {TRANSIT, "vaultToken: {enabled: true}"})
    void membersGetATokenThatOnlyVaultAccepts(String values) {
        var chart = Chart.render("secrets: {" + values + "}");

        assertThat(sourceOf(chart, bind(chart).kubernetesTokenFile()).text("serviceAccountToken.audience"))
                .isEqualTo("vault");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            provider: transit                                                    | secrets.provider is "transit"
            awsKms: {key: k}, transit: {address: "https://127.0.0.1:1", role: r} | transit, aws-kms, local
            transit: {address: "https://127.0.0.1:1"}                            | secrets.transit.role is empty
            transit: {address: "https://127.0.0.1:1", auth: token}               | credentialSecret is empty
            """)
    void rejectsIncompleteValues(String values, String message) {
        assertThatThrownBy(() -> Chart.render("secrets: {" + values + "}")).hasMessageContaining(message);
    }

    @Test
    void noUpgradeDropsTheServiceInUse() {
        kubernetes.put("/api/v1/namespaces/infra/pods/demo-roster-0", """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "demo-roster-0"},
                 "spec": {"containers": [{"env": [{"name": "ROSTER_SECRETS_PROVIDER", "value": "transit"}]}]}}""");

        assertThatThrownBy(Chart::render).hasMessageContaining("their master key in transit");
        assertThat(bind(Chart.render("secrets: {" + TRANSIT + "}")).provider()).isEqualTo("transit");
        assertThat(bind(Chart.render("secrets: {provider: local, " + TRANSIT + "}")).provider()).isEqualTo("local");
    }

    private static RosterProperties.Secrets bind(Chart chart) {
        return chart.bind("roster.secrets", RosterProperties.Secrets.class);
    }

    private static Manifest sourceOf(Chart chart, Path file) {
        String name = chart.container().items("volumeMounts").stream()
                .filter(mount -> Path.of(mount.text("mountPath")).equals(file.getParent())).findAny().orElseThrow()
                .text("name");
        return chart.statefulSet().items("spec.template.spec.volumes").stream()
                .filter(volume -> volume.text("name").equals(name))
                .flatMap(volume -> volume.items("projected.sources").stream())
                .filter(source -> source.toString().contains("path=" + file.getFileName())).findAny().orElseThrow();
    }
}
