package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ClientState;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutState;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class DeploymentRestarterTest {
    private static final String FORMAT_1 = """
            {"format":1,"files":{"ConfigMap/a":2},"restarts":{"a":{"version":2,"cause":"FILES","startedAt":"2026-01-01T00:00:00Z"}}}""";

    @Test
    void restartsOnlyForTheCurrentVersionInItsOwnPods() {
        ItemClient waiting = client("web-1", 2, ClientState.NEEDS_RESTART);

        assertThat(needsRestart(waiting)).isTrue();
        assertThat(needsRestart(client("web-10", 2, ClientState.NEEDS_RESTART))).as("another pod").isFalse();
        assertThat(needsRestart(client("web-1", 3, ClientState.NEEDS_RESTART))).as("a gray release").isFalse();
        assertThat(needsRestart(waiting, client("web-2", 1, ClientState.REJECTED))).isFalse();
    }

    @Test
    void restartsOnceForEachRotation() {
        String annotation = FORMAT_1.replace("}}}", ",\"rotation\":7}}}");
        RestartHistory.Restart last = JsonMapper.shared().readValue(annotation, RestartHistory.class).restarts()
                .get("a");
        Instant later = last.startedAt().plusSeconds(60);

        assertThat(DeploymentRestarter.isNew(rotated(7, false), last, later)).isFalse();
        assertThat(DeploymentRestarter.isNew(rotated(5, true), last, later)).as("a pod that lags").isFalse();
        assertThat(DeploymentRestarter.isNew(rotated(9, false), last, later)).isTrue();
        assertThat(DeploymentRestarter.isNew(rotated(9, false), last, last.startedAt())).as("restarting for a file")
                .isFalse();
    }

    private static ItemClients rotated(long revision, boolean older) {
        return new ItemClients("default", "a", 2, 1,
                List.of(new ItemClient("web-1", "web", 2, 2, List.of(), Instant.EPOCH,
                        null, null, null, ClientState.NEEDS_RESTART, null, null, revision, older)),
                true);
    }

    @Test
    void findsFilesInVolumesAndVariables() {
        assertThat(DeliveredFiles.references(new KubernetesSerialization().unmarshal("""
                volumes: [{secret: {secretName: a}}, {projected: {sources: [{secret: {name: b}}, {configMap: {name: c}}]}}]
                initContainers: [{envFrom: [{configMapRef: {name: d}}], env: [{valueFrom: {secretKeyRef: {name: e}}}]}]
                """, PodSpec.class))).containsOnlyKeys("ConfigMap/c", "ConfigMap/d", "Secret/a", "Secret/b",
                "Secret/e");
    }

    @Test
    void judgesARolloutByTheObservedGeneration() {
        assertThat(states(FORMAT_1, 1, "NewReplicaSetAvailable")).containsExactly(RolloutState.PROGRESSING);
        assertThat(states(FORMAT_1, 2, "NewReplicaSetAvailable")).containsExactly(RolloutState.COMPLETE);
        assertThat(states(FORMAT_1, 2, "ProgressDeadlineExceeded")).containsExactly(RolloutState.FAILED);
    }

    @Test
    void aLaterFailureDoesNotCountForACompletedRestart() {
        String completed = FORMAT_1.replace("}}}", ",\"completedReplicas\":1}}}");
        assertThat(states(completed, 2, "ProgressDeadlineExceeded")).containsExactly(RolloutState.COMPLETE);
    }

    @Test
    void ignoresADamagedAnnotation() {
        assertThat(List.of("", "true", "{\"format\":1}", FORMAT_1.replace("\"a\"", "\"a b\""),
                FORMAT_1.replace("2026", "1026"))).allSatisfy(text -> assertThat(states(text, 2, "")).isEmpty());
    }

    private static List<RolloutState> states(String annotation, int observed, String reason) {
        return RestartHistory.rollouts(new KubernetesSerialization().unmarshal("""
                metadata: {namespace: shop, name: web, generation: 2, annotations: {roster.dev/restarts: '%s'}}
                spec: {replicas: 1}
                status: {observedGeneration: %s, replicas: 1, updatedReplicas: 1, conditions: [{type: Progressing, reason: '%s'}]}
                """.formatted(annotation, observed, reason), Deployment.class)).map(DeploymentRollout::state).toList();
    }

    private static boolean needsRestart(ItemClient... clients) {
        return DeploymentRestarter.needsRestart(
                new ItemClients("default", "web", 2, clients.length, List.of(clients), true), Set.of("web-1", "web-2"));
    }

    private static ItemClient client(String pod, long version, ClientState state) {
        return new ItemClient("web:" + pod + ":8080", "web", version, version, List.of(), Instant.EPOCH, null, null,
                null, state, null, null, null, null);
    }
}
