package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(KubernetesApi.RESOURCE)
class ReplicaValuesTest {

    @Test
    void servicesAndThePolicyIncludeReplicasAndTheVotersBudgetDoesNot() {
        Chart chart = ValueSet.READ_REPLICAS.render();
        Manifest replicas = chart.only("Deployment", "demo-roster-replica");
        Map<Object, Object> labels = Map.copyOf(replicas.map("spec.template.metadata.labels"));
        Manifest policy = chart.only("NetworkPolicy", "demo-roster");

        assertThat(chart.matching("Service")).hasSize(3)
                .allSatisfy(service -> assertThat(labels).containsAllEntriesOf(service.map("spec.selector")));
        assertThat(labels).containsEntry("roster.dev/role", "replica")
                .containsAllEntriesOf(policy.map("spec.podSelector.matchLabels"))
                .containsAllEntriesOf(policy.map("spec.ingress.1.from.0.podSelector.matchLabels"));
        assertThat(chart.only("PodDisruptionBudget", "demo-roster").get("spec.selector.matchExpressions"))
                .isEqualTo(List.of(Map.of("key", "roster.dev/role", "operator", "NotIn", "values", List.of("replica"))))
                .isEqualTo(chart.pod("roster").get("spec.topologySpreadConstraints.0.labelSelector.matchExpressions"));
        assertThat(replicas.text("spec.template.spec.nodeSelector.pool")).isEqualTo("reads");
        assertThat(chart.pod("roster").find("spec.nodeSelector")).isNull();
        assertThat(replicas.find("spec.replicas")).as("left to the autoscaler").isNull();
    }

    @Test
    void theyHaveTheVotersPriorityUnlessTheyHaveTheirOwn() {
        try (var _ = new KubernetesApi()) {
            Map.of("''", "high", "low", "low").forEach((value, expected) -> {
                Chart chart = Chart.render(
                        "{priorityClassName: high, readReplicas: {enabled: true, priorityClassName: " + value + "}}");
                assertThat(chart.only("Deployment", "demo-roster-replica").text("spec.template.spec.priorityClassName"))
                        .isEqualTo(expected);
                assertThat(chart.pod("roster").text("spec.priorityClassName")).isEqualTo("high");
            });
        }
    }

    @Test
    void theirNumberDoesNotRestartTheVoters() {
        try (var _ = new KubernetesApi()) {
            Chart none = Chart.render("readReplicas: {enabled: true, replicaCount: 0}");
            Chart reused = Chart.render("readReplicas: {enabled: true, replicaCount: null, autoscaling: null}");

            assertThat(none.only("Deployment", "demo-roster-replica").get("spec.replicas")).isEqualTo(0);
            assertThat(reused.only("Deployment", "demo-roster-replica").get("spec.replicas")).isEqualTo(2);
            assertThat(none.statefulSet()).isEqualTo(reused.statefulSet());
        }
    }
}
