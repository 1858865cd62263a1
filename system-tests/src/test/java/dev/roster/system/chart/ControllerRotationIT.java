package dev.roster.system.chart;

import static dev.roster.system.chart.ControllerBed.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.client.ApiCall;
import dev.roster.system.secretstore.VaultServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The controller delivers an item that refers to a secret in a real Vault. */
@Tag("long")
class ControllerRotationIT {

    @Test
    void aSecretFollowsRotationsAndNoConfigMapIsWritten(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (VaultServer vault = new VaultServer(directory.resolve("vault"));
                ControllerBed bed = new ControllerBed(KubernetesVersion.OLDEST, directory)) {
            bed.install("{configMaps: [file], secrets: {items: [db], tokenSecret: team}}",
                    bed.server.start().awaitReady().client());
            vault.put("db", Map.of("password", "first"));
            bed.roster().api().tell(ApiCall.put("/namespaces/default/secret-stores/vault").body(Map.of(
                    "connection", Map.of("type", "vault_kv", "address", vault.uri().toString(), "auth", "token"),
                    "credential", vault.rootToken(), "pollInterval", "PT1S",
                    "access", List.of(Map.of("items", List.of("*"), "paths", List.of("db"))))));
            List.of("file", "db").forEach(item -> bed.publish(item, "password: '{vault}db#password'"));
            bed.kubernetes.require("POST", ControlPlane.NAMESPACE + "/secrets", """
                    {"metadata": {"name": "team"}, "stringData": {"token": "%s"}}"""
                    .formatted(bed.applicationToken("db", true)));
            bed.start("a");
            Object publication = awaitSecret(bed, "first");

            vault.put("db", Map.of("password", "second"));

            assertThat(awaitSecret(bed, "second")).isNotEqualTo(publication);
            eventually(() -> assertThat(bed.status("problems")).contains("version 1 contains secrets"));
            assertThat(bed.kubernetes.find("ConfigMap", "file")).isEmpty();
        }
    }

    /** Returns the annotation whose change restarts Deployments. */
    private static Object awaitSecret(ControllerBed bed, String password) {
        eventually(() -> assertThat(bed.kubernetes.find("Secret", "db").orElseThrow().map("data").get("db.yaml"))
                .asString()
                .asBase64Decoded().asString().contains(password));
        return bed.kubernetes.find("Secret", "db").orElseThrow().map("metadata.annotations")
                .get("roster.dev/publication");
    }
}
