package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class RestartHistoryTest {
    private static final PodSpec POD = new KubernetesSerialization().unmarshal("""
            volumes: [{configMap: {name: required}}, {configMap: {name: optional, optional: true}}, {secret: {secretName: db}}]
            """, PodSpec.class);

    private final DeliveredFiles files = new DeliveredFiles();
    private String annotation = "";
    private Instant now = Instant.EPOCH;

    @Test
    void theContentCountsAndNotTheVersion() {
        deliver("required", 2, "staging");
        assertThat(restarts()).as("opting in").isFalse();
        deliver("required", 2, "production");
        assertThat(restarts()).isTrue();
        assertThat(restarts()).as("a second time").isFalse();
        deliver("required", 5, "production");
        assertThat(restarts()).isFalse();
    }

    @Test
    void anUpgradeRestartsOnlyForAVersionThatThePodsLack() {
        String released = """
                {"format":1,"files":{"ConfigMap/required":2,"Secret/db":1},"restarts":{}}""";
        annotation = released;
        deliver("required", 2, "a");
        deliverSecret(Map.of(DeliveredFiles.VERSION, "1"));
        assertThat(restarts()).isFalse();
        deliverSecret(Map.of(DeliveredFiles.VERSION, "1", DeliveredFiles.PUBLICATION, "another namespace"));
        assertThat(restarts()).isTrue();

        annotation = released;
        deliver("required", 3, "b");
        assertThat(restarts()).isTrue();
    }

    @Test
    void anOptionalConfigMapRestartsWheneverItAppears() {
        files.setMissingConfigMaps(_ -> true);
        assertThat(restarts()).isFalse();
        deliver("required", 1, "a");
        assertThat(restarts()).as("its pods have waited").isFalse();
        deliver("optional", 1, "a");
        assertThat(restarts()).isTrue();

        files.removeConfigMap("optional");
        assertThat(restarts()).isFalse();
        deliver("optional", 3, "a");
        assertThat(restarts()).isTrue();
    }

    @Test
    void aConfigMapThatANewLeaderHasNotComparedYetIsNotMissing() {
        assertThat(restarts()).isFalse();
        files.setMissingConfigMaps(_ -> false);
        assertThat(restarts()).isFalse();
        deliver("optional", 1, "a");
        assertThat(restarts()).isFalse();
    }

    @Test
    void aSecretThatIsRecreatedAndFilledAgainRestartsNothing() {
        Map<String, String> filled = Map.of(DeliveredFiles.VERSION, "1", DeliveredFiles.PUBLICATION, "a");
        for (Map<String, String> state : List.of(filled, Map.<String, String>of(), filled)) {
            deliverSecret(state);
            assertThat(restarts()).isFalse();
        }
    }

    private void deliver(String name, int version, String content) {
        files.put(new ConfigMapBuilder().withNewMetadata().withName(name)
                .addToAnnotations(DeliveredFiles.VERSION, Integer.toString(version)).endMetadata()
                .addToData(name, content).build(), name);
    }

    private void deliverSecret(Map<String, String> annotations) {
        files.put(new SecretBuilder().withNewMetadata().withName("db").withAnnotations(annotations).endMetadata()
                .build(), "db");
    }

    /** Reads the annotation, records the files, and writes it back. */
    private boolean restarts() {
        RestartHistory history = RestartHistory.of(new DeploymentBuilder().withNewMetadata()
                .addToAnnotations(RestartHistory.ANNOTATION, annotation).endMetadata().build());
        var before = Map.copyOf(history.restarts());
        now = now.plusSeconds(1);
        history.recordFiles(POD, files, now);
        annotation = JsonMapper.shared().writeValueAsString(history);
        return !history.restarts().equals(before);
    }
}
