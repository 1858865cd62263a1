package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The commands of the chart's pods, run directly against one server, each with what the chart gives to its pod. */
@ResourceLock(KubernetesApi.RESOURCE)
@Tag("e2e")
class ChartCommandsIT {

    @TempDir
    private Path directory;

    @Test
    void testBackupAndShrinkingSucceedOverTls() throws Exception {
        Chart chart;
        try (var kubernetes = new KubernetesApi()) {
            kubernetes.showItself();
            // The members' certificate is at hand, and stands in for one that clients know.
            chart = Chart.render("""
                    replicaCount: 1
                    logFormat: json
                    admin: {passwordSecret: admin}
                    service: {tlsSecret: demo-roster-cluster-tls, tlsHost: demo-roster-0.demo-roster-headless.infra.svc}
                    secretProperties: {logging.structured.ecs.service.environment: {name: stage, key: name}}
                    backup: {enabled: true, existingClaim: backups, userSecret: admin}
                    """);
        }
        Map<String, Manifest> secrets = new HashMap<>(
                chart.matching("Secret").collect(Collectors.toMap(Manifest::name, one -> one)));
        secrets.put("admin", secret(Map.of("username", "admin", "password", "the password of the admin")));
        secrets.put("stage", secret(Map.of("name", "told by a secret")));
        var containers = new Containers(directory, name -> Optional.ofNullable(secrets.get(name)));
        containers.name(List.of(0));

        Process server = containers.start(chart.pod("roster"), "demo-roster-0", "member");
        try {
            assertThat(run(containers, chart, "test"))
                    .isEqualTo("https://demo-roster-0.demo-roster-headless.infra.svc:7400 is ready\n");
            assertThat(run(containers, chart, "shrink")).contains("[demo-roster-0] stay");
            run(containers, chart, "backup");
        } finally {
            server.destroyForcibly().onExit().join();
        }

        assertThat(containers.claim("backups")).isDirectoryContaining("glob:**.backup");
        assertThat(containers.logOf("demo-roster-0")).content().contains("\"environment\":\"told by a secret\"");
    }

    private static String run(Containers containers, Chart chart, String container)
            throws IOException, InterruptedException {
        Process process = containers.start(chart.pod(container), container, container);
        try {
            boolean ended = process.waitFor(Duration.ofMinutes(3));
            String said = Files.readString(containers.logOf(container));
            assertThat(ended && process.exitValue() == 0)
                    .as("%s%n%s", said, Files.readString(containers.logOf("demo-roster-0"))).isTrue();
            return said;
        } finally {
            process.destroyForcibly();
        }
    }

    private static Manifest secret(Map<String, String> data) {
        return new Manifest(Map.of("data", data.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
                entry -> Base64.getEncoder().encodeToString(entry.getValue().getBytes(UTF_8))))));
    }
}
