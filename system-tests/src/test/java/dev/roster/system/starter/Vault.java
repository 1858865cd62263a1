package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A real Vault in development mode, whose audit log counts the reads of secrets. */
final class Vault implements AutoCloseable {

    static final String TOKEN = "test";

    private final String address = "127.0.0.1:" + FreePorts.next();
    private final Path log;
    private final Process process;

    Vault(Path directory) throws IOException {
        this.log = Files.createDirectories(directory).resolve("log");
        Path config = Files.writeString(directory.resolve("vault.hcl"), "disable_clustering = true");
        ProcessBuilder builder = new ProcessBuilder(Tools.requireFromConda("vault", "vault").toString(), "server",
                "-dev",
                "-dev-no-store-token", "-dev-root-token-id=" + TOKEN, "-dev-listen-address=" + address,
                "-config=" + config).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().clear();
        // One of its libraries would look for the desktop's key ring.
        builder.environment().putAll(Map.of("HOME", directory.toString(), "DBUS_SESSION_BUS_ADDRESS",
                "unix:path=" + directory.resolve("absent")));
        this.process = builder.start();
    }

    String uri() {
        return "http://" + address;
    }

    /** Writes {@code parcel.key}, as soon as Vault has started. */
    void storeKey(String value) {
        await().atMost(Application.PATIENCE).ignoreExceptions()
                .untilAsserted(() -> post("secret/data/parcels", "{\"data\":{\"parcel.key\":\"" + value + "\"}}"));
    }

    void countReads() throws IOException, InterruptedException {
        post("sys/audit/file", "{\"type\":\"file\",\"options\":{\"file_path\":\"stdout\"}}");
    }

    long reads() throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("\"operation\":\"read\"") && line.contains("\"path\":\"secret/")).count();
    }

    void seal() throws IOException, InterruptedException {
        post("sys/seal", "{}");
    }

    private void post(String path, String body) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = http.send(HttpRequest.newBuilder(URI.create(uri() + "/v1/" + path))
                    .header("X-Vault-Token", TOKEN).timeout(Application.PATIENCE)
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response::body).isBetween(200, 299);
        }
    }

    @Override
    public void close() {
        Processes.kill(process);
    }
}
