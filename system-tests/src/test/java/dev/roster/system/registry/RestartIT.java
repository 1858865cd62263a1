package dev.roster.system.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that is killed, and stopped, and started again: who is heard lives on, and nothing is left where it does not belong. */
@Tag("long")
class RestartIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Less than a start takes. */
    private static final Duration TTL = Duration.ofSeconds(3);

    @TempDir
    private Path system;

    private RosterProcess server;
    private HttpApi api;

    @BeforeEach
    void start() {
        server = RosterProcess.builder().jvmOptions("-Djava.io.tmpdir=" + system).build().start()
                .awaitReady();
        api = new HttpApi(server.issueToken(Role.ADMIN));
    }

    @AfterEach
    void end() {
        api.close();
        server.close();
    }

    @Test
    void givesLeasesTheirFullTimeAndLeavesNothingInTheTemporaryFolder() throws Exception {
        register("i0");
        try (Heartbeats heartbeats = new Heartbeats(api, List.of(server.address()), "crowd", 1)) {
            upload();
            assertThat(system).as("while it runs").isEmptyDirectory();
            register("i1");

            server.kill();
            assertNothingIsLeft();
            Path left = Files.createDirectories(server.dataDirectory().resolve("tmp")).resolve("left");
            Files.writeString(left, "by the one that was killed");
            server.restart();
            assertThat(left).doesNotExist();
            assertThatOnlyTheSilentOneEnds(heartbeats);

            register("i1");
            upload();
            server.stop();
            assertNothingIsLeft();
            assertThat(server.dataDirectory().resolve("tmp")).doesNotExist();
            server.restart();
            assertThatOnlyTheSilentOneEnds(heartbeats);

            register("i1");
            server.pause();
            await("it stands still for longer than a time to live").pollDelay(TTL.plusSeconds(1))
                    .until(server::isPaused);
            server.resume();
            assertThatOnlyTheSilentOneEnds(heartbeats);
        }
    }

    private void assertThatOnlyTheSilentOneEnds(Heartbeats heartbeats) {
        await("i1 has sent no heartbeat").atMost(PATIENCE).until(() -> instances() == 1);
        assertThat(heartbeats.missing()).as("i0 has sent them all the time").isZero();
    }

    private void assertNothingIsLeft() {
        assertThat(system).isEmptyDirectory();
        assertThat(Path.of("/tmp", "hsperfdata_" + System.getProperty("user.name"), Long.toString(server.pid())))
                .doesNotExist();
    }

    private int instances() {
        return api.read(server.address(), "/namespaces/default/services/crowd").path("instances").size();
    }

    private void register(String id) {
        server.client().registry().register("crowd", id,
                new InstanceRegistration("10.0.0.1", 1024, null, TTL, null, null));
    }

    /** Imports an archive, and fetches a backup. */
    private void upload() throws IOException, InterruptedException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry("orders.yaml"));
            zip.write(("text: " + "x".repeat(500_000) + "\n").getBytes(StandardCharsets.UTF_8));
            zip.closeEntry();
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> imported = http.send(request("/namespaces/default/config-imports?conflict=overwrite")
                    .header("Content-Type", "application/octet-stream")
                    .POST(BodyPublishers.ofByteArray(archive.toByteArray())).build(), BodyHandlers.ofString());
            assertThat(imported.statusCode()).as(imported.body()).isBetween(200, 201);
            HttpResponse<byte[]> backup = http.send(request("/cluster/backup").GET().build(),
                    BodyHandlers.ofByteArray());
            assertThat(backup.statusCode()).isEqualTo(200);
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(server.address() + "/api/v1" + path)).timeout(PATIENCE)
                .header("Authorization", "Bearer " + server.issueToken(Role.ADMIN));
    }
}
