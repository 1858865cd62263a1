package dev.roster.system.secretstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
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
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** A program that serves JSON on a loopback port, with none of this process's environment. */
public abstract class LocalService implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(120);
    static final JsonMapper JSON = JsonMapper.shared();

    final int port = FreePorts.next();
    final Path directory;
    private Process process;

    LocalService(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    public final String uri() {
        return "http://127.0.0.1:" + port;
    }

    /** Starts the program, and waits until a GET of the path succeeds. */
    final void launch(String readyPath, Map<String, String> environment, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()));
        builder.environment().clear();
        builder.environment().put("HOME", directory.toString());
        builder.environment().putAll(environment);
        process = builder.start();
        try {
            await().atMost(PATIENCE).failFast(() -> !process.isAlive()).ignoreExceptions()
                    .untilAsserted(() -> send("GET", readyPath, "", Map.of()));
        } catch (RuntimeException e) {
            close();
            throw new AssertionError(String.join("\n", log()), e);
        }
    }

    final List<String> log() throws IOException {
        return Files.readAllLines(directory.resolve("log"));
    }

    /** Fails unless the request succeeds. */
    final String send(String method, String path, String body, Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(uri() + path)).timeout(PATIENCE)
                .method(method, BodyPublishers.ofString(body));
        headers.forEach(request::header);
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = http.sendAsync(request.build(), BodyHandlers.ofString()).join();
            assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 299);
            return response.body();
        }
    }

    /** Suspends the process: it accepts connections, and never responds. */
    public final void freeze() throws IOException {
        signal("STOP");
        // The signal reaches one thread, and the others go on responding until that one has been scheduled.
        await("every thread has stopped").atMost(PATIENCE).ignoreExceptions().until(this::isStopped);
    }

    private boolean isStopped() throws IOException {
        Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
        if (!Files.isDirectory(threads)) {
            return true; // Only Linux tells.
        }
        try (Stream<Path> all = Files.list(threads)) {
            for (Path thread : all.toList()) {
                if (!Files.readString(thread.resolve("status")).contains("State:\tT")) {
                    return false;
                }
            }
        }
        return true;
    }

    public final void thaw() throws IOException {
        signal("CONT");
    }

    private void signal(String name) throws IOException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().onExit().join()
                .exitValue()).isZero();
    }

    public final void kill() {
        Processes.kill(process);
    }

    @Override
    public final void close() {
        kill();
    }
}
