package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Processes;
import dev.roster.system.chart.Containers.Container;
import dev.roster.system.chart.Containers.Mount;
import dev.roster.test.JavaCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The commands of the chart's pods, run directly against one server, each with the image's options and what the
 * chart gives to its pod, its memory limit included. It needs
 * no root, so unlike on the {@link TestBed} the paths of volumes are replaced, and the server listens on loopback.
 */
@ResourceLock(KubernetesApi.RESOURCE)
@Tag("e2e")
class ChartCommandsIT {

    /** Of this process alone, so that the chart's ports are free whatever else runs here. */
    private static final String ADDRESS = "127.%d.%d.10".formatted(64 + ProcessHandle.current().pid() / 250 % 128,
            ProcessHandle.current().pid() % 250);

    @TempDir
    private Path directory;

    @Test
    void testApplyBackupAndShrinkingSucceedOverTls() throws Exception {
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
                    apply: {files: {shop: {namespaces: {shop: {quota: {keyBytes: 5000000000}}}}, more.yml: "groups: {ops: }"}}
                    backup: {enabled: true, existingClaim: backups}
                    serviceMonitor: {enabled: true}
                    """);
        }
        Map<String, Manifest> secrets = new HashMap<>(
                chart.matching("Secret").collect(Collectors.toMap(Manifest::name, one -> one)));
        // As the token controller of Kubernetes does, which JobTokensIT runs.
        secrets.replaceAll((name, one) -> "kubernetes.io/service-account-token".equals(one.find("type"))
                ? secret(Map.of("token", "generated-by-kubernetes-for-" + name))
                : one);
        secrets.put("admin", secret(Map.of("password", "the password of the admin")));
        secrets.put("stage", secret(Map.of("name", "told by a secret")));
        var containers = new Containers(directory, name -> Optional.ofNullable(secrets.get(name)));
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost %s%n%s %s %s%n".formatted(
                InetAddress.getLocalHost().getHostName(), ADDRESS, TestBed.dnsName(0), TestBed.SERVICE_NAME));

        Process server = start(containers.create(chart.pod("roster"), "demo-roster-0", "member"));
        try {
            assertThat(run(containers, chart, "test"))
                    .isEqualTo("https://demo-roster-0.demo-roster-headless.infra.svc:7400 is ready\n");
            Manifest scrape = chart.only("ServiceMonitor", "demo-roster").items("spec.endpoints").getFirst();
            String metrics = "Authorization: Bearer generated-by-kubernetes-for-"
                    + scrape.text("authorization.credentials.name");
            assertThat(curl(scrape.text("path"), "-H", metrics)).contains("roster_store_").endsWith("200");
            assertThat(curl("/api/v1/cluster/backup", "-H", metrics)).endsWith("401");
            assertThat(curl("/api/v1/users/admin", "-u", "admin:the password of the admin", "-X", "PUT", "--json",
                    "{\"role\": \"admin\", \"password\": \"one that no secret has\"}")).endsWith("200");
            assertThat(run(containers, chart, "apply")).contains("create group ops", "keyBytes: 5000000000",
                    "Applied 3 changes");
            assertThat(run(containers, chart, "shrink")).contains("[demo-roster-0] stay");
            run(containers, chart, "backup");
        } finally {
            Processes.kill(server);
        }

        assertThat(containers.claim("backups")).isDirectoryContaining("glob:**.backup");
        assertThat(containers.logOf("demo-roster-0")).content().contains("\"environment\":\"told by a secret\"",
                "Starting AOT-processed").doesNotContain("AOT cache");
    }

    /** Returns the body and then the status. */
    private static String curl(String path, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("curl", "-sk", "--noproxy", "*", "--max-time", "60", "-w",
                "%{http_code}", "https://" + ADDRESS + ":7400" + path));
        command.addAll(List.of(options));
        return new String(new ProcessBuilder(command).start().getInputStream().readAllBytes(), UTF_8);
    }

    private String run(Containers containers, Chart chart, String container)
            throws IOException, InterruptedException {
        Process process = start(containers.create(chart.pod(container), container, container));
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

    private Process start(Container container) throws IOException {
        List<String> command = new ArrayList<>(JavaCommand.ofImage());
        command.addAll(1, container.limits());
        command.addAll(1, List.of("-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                local("-Djava.io.tmpdir=/tmp", container)));
        container.arguments().forEach(argument -> command.add(local(argument, container)));
        ProcessBuilder process = container.process(command);
        process.environment().replaceAll((_, value) -> value.equals("0.0.0.0") ? ADDRESS : local(value, container));
        return process.start();
    }

    /** Replaces a path in the container, alone or behind an option or a scheme, by that of the same file here. */
    private static String local(String text, Container container) {
        Map<String, Path> folders = container.mounts().stream().collect(Collectors.toMap(Mount::path, Mount::folder));
        String paths = folders.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile("(?<=^|[=:])(" + paths + ")(?=/|$)").matcher(text)
                .replaceAll(path -> Matcher.quoteReplacement(folders.get(path.group()).toString()));
    }

    private static Manifest secret(Map<String, String> data) {
        return new Manifest(Map.of("data", data.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
                entry -> Base64.getEncoder().encodeToString(entry.getValue().getBytes(UTF_8))))));
    }
}
