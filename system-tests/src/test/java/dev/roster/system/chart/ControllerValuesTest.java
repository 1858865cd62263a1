package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The rights and the sign-in that the chart gives the controller. */
@ResourceLock(KubernetesApi.RESOURCE)
class ControllerValuesTest {
    private final KubernetesApi kubernetes = new KubernetesApi();

    @AfterEach
    void stop() {
        kubernetes.close();
    }

    @Test
    void oneValueStartsItWithReadAccessOnly() {
        Chart chart = Chart.render("controller: {enabled: true}");

        assertThat(rules(chart)).containsExactly("[services] null [list, watch]",
                "[endpointslices] null [list, watch]", "[pods] null [list, watch]");
        assertThat(chart.environment()).containsEntry("ROSTER_SECURITY_KUBERNETES_APPLICATIONS_0",
                "infra/demo-roster-controller=default:kubernetes-controller");
    }

    @Test
    void secretsAndTokensAreRestrictedByName() {
        assertThat(rules(ValueSet.CONTROLLER.render())).filteredOn(rule -> rule.matches(".*(secrets|token).*"))
                .containsExactly("[secrets] [db] [get, update]", "[serviceaccounts/token] [orders] [create]");
    }

    @Test
    void keepsItsGrantsInANamespaceUntilItHasRemovedItsInstances() {
        String values = "controller: {enabled: true, namespaces: {infra: {rosterNamespace: prod}}}";
        assertThat(Chart.render(values).environment().get("ROSTER_DEPLOYMENT_MANIFEST")).doesNotContain("staging");
        kubernetes.put("/api/v1/namespaces/infra/configmaps/demo-roster-controller", """
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {}, "data": {"rosterNamespaces": "staging"}}""");

        assertThat(Chart.render(values).environment().get("ROSTER_DEPLOYMENT_MANIFEST"))
                .contains("\"staging\":{\"grants\"", "\"prod\":{\"grants\"");
    }

    @Test
    void isGivenAFormerNamespaceThatTheChartCannotLookUp() {
        Chart chart = Chart.render("controller: {enabled: true, formerNamespaces: [staging]}");

        assertThat(chart.environment().get("ROSTER_DEPLOYMENT_MANIFEST")).contains("\"staging\":{\"grants\"");
        assertThat(chart.pod("controller").text("spec.containers.0.env.0.value"))
                .contains("\"formerNamespaces\":[\"staging\"]");
    }

    @Test
    void isScrapedWithTheServerAndKeepsItsSelectorLabels() {
        Chart chart = Chart
                .render("""
                serviceMonitor: {enabled: true, userSecret: a, labels: {release: kps}}
                controller: {enabled: true, podMonitor: {enabled: true}, podLabels: {team: shop, app.kubernetes.io/name: other}}""");
        Manifest monitor = chart.only("PodMonitor", "demo-roster-controller");

        assertThat(monitor.text("metadata.labels.release")).isEqualTo("kps");
        assertThat(monitor.text("spec.podMetricsEndpoints.0.relabelings.0.replacement")).isEqualTo("roster-controller");
        assertThat(new HashMap<Object, Object>(chart.pod("controller").map("metadata.labels")))
                .containsEntry("team", "shop")
                .containsAllEntriesOf(monitor.map("spec.selector.matchLabels"));
    }

    @Test
    void anotherClusterNeedsAName() {
        assertThatThrownBy(
                () -> Chart.render("controller: {enabled: true, tokenSecret: a, addresses: ['http://127.0.0.1:1']}"))
                .hasMessageContaining("controller.cluster");
    }

    private static List<String> rules(Chart chart) {
        return chart.only("Role", "demo-roster-controller-sync").items("rules").stream()
                .map(rule -> rule.get("resources") + " " + rule.find("resourceNames") + " " + rule.get("verbs"))
                .toList();
    }
}
