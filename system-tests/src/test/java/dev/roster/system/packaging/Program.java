package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.Scripts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A program that a test has started.
 *
 * @param log holds what it has printed, on both streams
 */
record Program(Process process, Path log) implements AutoCloseable {

    static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    static final Path JDK = Path.of(System.getProperty("java.home"));
    static final Path SERVER_JAR = PROJECT
            .resolve("registry-server/target/registry-server-" + System.getProperty("roster.version") + "-exec.jar");

    /** Switches on the tests that take root and minutes. */
    static final String LONG = "roster.packages.long";

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    static Program start(Path folder, Map<String, String> variables, Object... command) throws IOException {
        Path log = Files.createTempFile(folder, "output", ".log");
        ProcessBuilder builder = new ProcessBuilder(Stream.of(command).map(String::valueOf).toList())
                .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        return new Program(Scripts.start(builder), log);
    }

    /** Returns what it has printed; an exit code other than 0 fails the test. */
    static String run(Path folder, Object... command) throws IOException, InterruptedException {
        try (Program program = start(folder, Map.of(), command)) {
            return program.end(0);
        }
    }

    /** Copies files of the project to the same paths below a folder, with their permissions. */
    static void copyFromProject(Path folder, List<String> files) throws IOException {
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.copy(PROJECT.resolve(file), folder.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    static HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .header("Accept-Language", "zh-CN").timeout(PATIENCE).build(), BodyHandlers.ofString());
        }
    }

    void awaitReady(int port) {
        await("readiness").atMost(PATIENCE).pollInterval(Duration.ofMillis(300))
                .failFast(() -> assertThat(process.isAlive()).as(output()).isTrue())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> get(port, "/actuator/health/readiness").statusCode() == 200);
    }

    /** Waits for its end with one of these codes, and returns what it has printed. */
    String end(Integer... codes) throws IOException, InterruptedException {
        assertThat(process.waitFor(PATIENCE)).as(output()).isTrue();
        assertThat(process.exitValue()).as(output()).isIn((Object[]) codes);
        return output();
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        Processes.kill(process);
    }
}
