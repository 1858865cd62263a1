package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that teams bring along from other charts. */
@ResourceLock(KubernetesApi.RESOURCE)
class CommonValuesTest {

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @Test
    void aVariableReplacesTheChartsAndFollowsWhatItRefersTo() {
        Chart chart = Chart
                .render("""
                extraEnv: [{name: DISK, value: /disk}, {name: ROSTER_DATADIR, value: $(DISK)}, {name: SERVER_ADDRESS, value: "::"}]""");

        assertThat(chart.container().items("env")).map(variable -> variable.text("name")).doesNotHaveDuplicates()
                .startsWith("SERVER_ADDRESS").endsWith("DISK", "ROSTER_DATADIR");
        assertThat(chart.environment()).containsEntry("SERVER_ADDRESS", "::");
    }

    @Test
    void podLabelsCannotChangeWhatSelectorsUse() {
        Chart chart = Chart.render("podLabels: {app.kubernetes.io/name: other, team: shop}");

        assertThat(new HashMap<Object, Object>(chart.statefulSet().map("spec.template.metadata.labels")))
                .containsEntry("app.kubernetes.io/name", "roster").containsEntry("team", "shop");
    }

    @Test
    void passesOnTheUsualFieldsOfKubernetes() {
        Chart chart = Chart.render("""
                persistence: {storageClass: "-"}
                service: {type: LoadBalancer, tlsSecret: web, loadBalancerClass: example.org/lb, nodePort: 30740}
                backup: {enabled: true, existingClaim: a, userSecret: a, timeZone: Europe/Berlin}
                topologySpread: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, minDomains: 3}]""");

        assertThat(chart.statefulSet().get("spec.volumeClaimTemplates.0.spec.storageClassName")).isEqualTo("");
        assertThat(chart.statefulSet().get("spec.template.spec.topologySpreadConstraints.0.minDomains")).isEqualTo(3);
        assertThat(chart.only("Service", "demo-roster").text("spec.loadBalancerClass")).isEqualTo("example.org/lb");
        assertThat(chart.only("Service", "demo-roster").get("spec.ports.0.nodePort")).isEqualTo(30740);
        assertThat(chart.only("CronJob", "demo-roster-backup").text("spec.timeZone")).isEqualTo("Europe/Berlin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            properties: {server.port: 8080}                         | server.port is 8080
            extraEnv: [{name: MANAGEMENT_SERVER_PORT, value: "81"}] | management.server.port is 81
            service: {nodePort: 30740}                              | service.nodePort is 30740, which needs
            service: {loadBalancerClass: a}                         | needs service.type LoadBalancer
            """)
    void rejectsWhatCannotWork(String values, String message) {
        assertThatThrownBy(() -> Chart.render(values)).hasMessageContaining(message);
    }
}
