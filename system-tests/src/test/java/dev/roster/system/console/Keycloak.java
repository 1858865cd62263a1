package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.test.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The real Keycloak on loopback, with its database in memory. The profile {@code long} unpacks it. To use one that already runs, with the
 * user and password {@code admin}, set {@code roster.keycloak.port}.
 */
public final class Keycloak {
    private static @Nullable Keycloak shared;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port;
    private final @Nullable Process process;

    private Keycloak(int port, @Nullable Process process) {
        this.port = port;
        this.process = process;
    }

    /** Returns the one of this JVM, in which each test creates a realm. Skips the test if it has not been unpacked. */
    public static synchronized Keycloak shared() throws IOException {
        if (shared == null) {
            shared = start();
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close, "stop-keycloak"));
        }
        return shared;
    }

    private static Keycloak start() throws IOException {
        Integer running = Integer.getInteger("roster.keycloak.port");
        if (running != null) {
            return new Keycloak(running, null);
        }
        Path script = Path.of(System.getProperty("roster.keycloak.home", "keycloak"), "bin", "kc.sh");
        assumeTrue(Files.exists(script), "SKIPPED: Keycloak is missing; -Plong fetches it (docs/operating/tools.md)");
        int port = FreePorts.next();
        Path log = Path.of("target", "keycloak.log");
        ProcessBuilder builder = new ProcessBuilder("sh", script.toString(), "start-dev", "--db=dev-mem",
                "--http-host=127.0.0.1", "--http-port=" + port).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m --add-opens=java.base/java.lang=ALL-UNNAMED",
                        "KC_BOOTSTRAP_ADMIN_USERNAME", "admin",
                        "KC_BOOTSTRAP_ADMIN_PASSWORD", "admin"));
        Process process = builder.start();
        Keycloak keycloak = new Keycloak(port, process);
        try {
            await("Keycloak has started").atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofSeconds(1))
                    .until(() -> !process.isAlive() || Files.readString(log).contains("Listening on"));
            assertThat(process.isAlive()).as(() -> contentOf(log.toFile())).isTrue();
            return keycloak;
        } catch (RuntimeException | AssertionError e) {
            keycloak.close();
            throw e;
        }
    }

    /** For a browser, {@code localhost} is another site than the console's {@code 127.0.0.1}, as a real provider is. */
    public String issuer(String realm) {
        return "http://localhost:" + port + "/realms/" + realm;
    }

    /** Calls a realm's token endpoint. */
    public JsonNode tokens(String realm, String form) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(issuer(realm) + "/protocol/openid-connect/token"))
                .header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(form)));
    }

    /**
     * Calls the admin API.
     *
     * @param path below {@code /admin/realms}
     */
    public JsonNode admin(String method, String path, String json) throws IOException, InterruptedException {
        String token = tokens("master", "grant_type=password&client_id=admin-cli&username=admin&password=admin")
                .required("access_token").asString();
        return send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/admin/realms" + path))
                .header("Authorization", "Bearer " + token).header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json)));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.timeout(Duration.ofMinutes(3)).build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isBetween(200, 204);
        return JsonMapper.shared().readTree(response.body());
    }

    private void close() {
        http.shutdownNow();
        if (process != null) {
            Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList().reversed()
                    .forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }
}
