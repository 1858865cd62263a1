package dev.roster.system.walkthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The command line's download, unpacked outside the checkout and run by Java 17, against three members with TLS of which
 * one is down. The sample application runs in staging and in production.
 */
@Tag("long")
@Isolated
class PipelineIT {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final List<RosterProcess> MEMBERS = new ArrayList<>();
    private static final Map<String, SampleProcess> ORDERS = new HashMap<>();

    @TempDir
    private static Path home;
    private static String urls;

    @BeforeAll
    static void start() throws Exception {
        shell(0, "tar -xzf " + PROJECT + "/registry-cli/target/roster-cli-*.tar.gz --strip-components=1 && cp "
                + PROJECT + "/config-samples/pipeline/pipeline.sh bin");
        shell(0, System.getProperty("java.home") + "/bin/java " + PROJECT
                + "/bin/lib/MemberCertificates.java tls localhost");
        shell(0, System.getProperty("java.home") + "/bin/java -jar " + ServerCommand.jar() + " master-key master-key");
        startMembers();
        shell(0, "roster login admin --password-file=password --ca-file=tls/ca.crt --url=" + urls);
        admin("/users/rita", "{\"role\": \"editor\", \"password\": \"correct horse battery\"}");
        shell(0, "echo correct horse battery | roster login rita --user=rita --password-file=- --ca-file=tls/ca.crt --url="
                + urls + " && roster context use admin");
        for (String namespace : List.of("staging", "production")) {
            shell(0, "roster config set orders greeting.text=Hello --create -n %s && roster app orders --namespace=%<s --file=%<s.token"
                    .formatted(namespace));
            ORDERS.put(namespace, SampleProcess.start("orders", FreePorts.next(), URI.create(urls),
                    Files.readString(home.resolve(namespace + ".token")).strip(), home,
                    Map.of("ROSTER_CLIENT_NAMESPACE", namespace, "ROSTER_DISCOVERY_TTL", "30s",
                            "ROSTER_CLIENT_SSLBUNDLE", "roster", "SPRING_SSL_BUNDLE_PEM_ROSTER_TRUSTSTORE_CERTIFICATE",
                            home.resolve("tls/ca.crt").toString())));
        }
        admin("/namespaces/production/publish-rules", "{\"reviewRequired\": true}");
        ORDERS.values().forEach(orders -> await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(orders.get("/greeting").strip()).as(orders.log()).isEqualTo("200 Hello")));
        MEMBERS.getFirst().kill();
    }

    private static void startMembers() throws IOException {
        IntStream.range(0, 3)
                .forEach(i -> MEMBERS.add(RosterProcess.builder().property("roster.cluster.member", "m" + i).build()));
        String voters = IntStream.range(0, 3).mapToObj(i -> "m" + i + "=127.0.0.1:" + MEMBERS.get(i).clusterPort())
                .collect(Collectors.joining(","));
        MEMBERS.forEach(member -> member.start("roster.cluster.members=" + voters,
                "roster.secrets.master-key-file=" + home.resolve("master-key"),
                "server.ssl.certificate=" + home.resolve("tls/tls.crt"),
                "server.ssl.certificate-private-key=" + home.resolve("tls/tls.key")));
        MEMBERS.forEach(member -> await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(member.log()).contains("Roster is ready")));
        urls = MEMBERS.stream().map(member -> "https://localhost:" + member.address().getPort())
                .collect(Collectors.joining(","));
        Files.copy(
                await().atMost(PATIENCE)
                        .until(() -> MEMBERS.stream().map(member -> member.dataDirectory().resolve("admin-password"))
                                .filter(Files::exists).findFirst(), Optional::isPresent)
                        .orElseThrow(),
                home.resolve("password"));
    }

    @AfterAll
    static void stop() {
        ORDERS.values().forEach(SampleProcess::close);
        MEMBERS.forEach(RosterProcess::close);
    }

    @Test
    void aChangeGoesThroughStagingAndReviewAndABadValueStopsThePipeline() throws Exception {
        Files.writeString(home.resolve("orders.yaml"), "greeting:\n  text: Welcome\n");
        assertThat(shell(0, "pipeline.sh check orders.yaml")).contains("0 errors", "+  text: Welcome");
        assertThat(shell(0, "pipeline.sh stage orders.yaml")).contains("applied by 1 client", "change set 1");
        assertThat(ORDERS.get("staging").get("/greeting")).contains("Welcome");

        assertThat(shell(4, "pipeline.sh release 1")).contains("/console/ns/production/changes/1");
        assertThat(ORDERS.get("production").get("/greeting")).contains("Hello");
        shell(0, "roster change approve 1 --context=rita -n production");
        assertThat(shell(0, "pipeline.sh release 1")).contains("applied by 1 client");
        assertThat(ORDERS.get("production").get("/greeting")).contains("Welcome");
        assertThat(shell(0, "pipeline.sh stage orders.yaml")).contains("Nothing to promote");
        assertThat(shell(0,
                "mkdir orders && cp orders.yaml orders/application.yml && pipeline.sh stage orders/application.yml"))
                .contains("orders version", "Nothing to promote");

        Files.writeString(home.resolve("orders.yaml"), "greeting:\n  text: Broken\n  times: many\n");
        assertThat(shell(1, "pipeline.sh stage orders.yaml")).contains("orders.yaml:3:3: error: greeting.times",
                "a whole number");
        assertThat(shell(5, "roster config publish orders.yaml -n staging --no-check --wait")).contains("rejected it",
                "greeting.times");
        shell(0, "roster config rollback orders -n staging --wait");
        assertThat(shell(0, "roster change list -n production --pending -o json")).isEqualTo("[]\n");

        shell(0, "roster change revert 1 -n production --emergency=test --wait");
        assertThat(ORDERS.get("production").get("/greeting")).contains("Hello");
    }

    @Test
    void everyKindOfCommandWorks() throws Exception {
        assertThat(shell(0, "roster version")).contains("Java 17");
        assertThat(shell(0, "roster members")).contains("m2");
        assertThat(shell(0, "roster service watch orders -n staging --count=1; roster service list -n staging"))
                .contains("orders");
        assertThat(shell(0, "roster key put a b >/dev/null; roster key get a")).isEqualTo("b");
        assertThat(shell(0, """
echo 'flags: {a: {state: ENABLED, variants: {x: 1}, defaultVariant: x}}' > roster.flags.job.yaml
roster config publish roster.flags.job.yaml
roster flag disable job a
roster flag evaluate job a""")).contains("DISABLED");
        assertThat(shell(0, """
printf 'city: Köln\\r\\npassword: "{secret}hunter22"' | roster config publish - --item=job --format=yaml
roster config get job > job.yaml
roster config publish job.yaml
sed -i 1s/K/k/ job.yaml
roster rollout start job.yaml
roster rollout abort job
roster activity --since=1h""")).contains("version 1: unchanged", "aborted", "job@1").doesNotContain("hunter22");
        assertThat(shell(0, "roster run --application=job --env=CITY -- printenv CITY")).isEqualTo("Köln\n");
        assertThat(shell(0, "env a.b=1 'c-d=x\nö' roster run --application=job --env=CITY -- printenv a.b c-d"))
                .isEqualTo("1\nx\nö\n");
        assertThat(shell(0, "bash -c 'roster run --application=job --env=CITY -- cat <(echo piped)'"))
                .isEqualTo("piped\n");
        assertThat(shell(0, "echo '{\"name\": \"service_list\", \"arguments\": {}}' | " + Tools.require("node") + " "
                + PROJECT + "/system-tests/mcp/client.js legacy roster mcp -n staging")).containsPattern("orders +1/1");
    }

    private static void admin(String path, String json) throws Exception {
        shell(0, "curl -sS --fail-with-body --cacert tls/ca.crt -u admin:$(cat password) -H Content-Type:application/json -X PUT -d '"
                + json + "' https://localhost:" + MEMBERS.getLast().address().getPort() + "/api/v1" + path);
    }

    private static String shell(int code, String script) throws Exception {
        Path output = home.resolve("output");
        ProcessBuilder shell = new ProcessBuilder("sh", "-e",
                Files.writeString(home.resolve("script"), script).toString()).directory(home.toFile())
                .redirectErrorStream(true).redirectOutput(output.toFile());
        shell.environment().clear();
        shell.environment()
                .putAll(Map.of("HOME", home.toString(), "PATH", home + "/bin:/usr/bin:/bin", "JAVA_HOME", java17()));
        Process process = shell.start();
        try {
            boolean ended = process.waitFor(PATIENCE);
            String said = Files.readString(output);
            System.out.printf("$ %s%n%s", script, said);
            assertThat(ended ? process.exitValue() : -1).as("%s%n%s", script, said).isEqualTo(code);
            return said;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private static String java17() throws IOException {
        String named = System.getenv("JAVA_17_HOME");
        if (named != null) {
            return named;
        }
        try (Stream<Path> installed = Files.list(Path.of("/usr/lib/jvm"))) {
            return installed.filter(Files::isDirectory).map(Path::toString).filter(name -> name.contains("-17"))
                    .findFirst().orElseThrow(() -> new IllegalStateException("Set JAVA_17_HOME"));
        }
    }
}
