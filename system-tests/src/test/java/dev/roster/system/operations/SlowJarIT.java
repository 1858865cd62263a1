package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the first requests to a program that runs from the executable jar. Some read the console's files from the jar
 * while others load classes from it, which can block all carrier threads. {@code strace} stands in for a busy machine:
 * it delays the first reads of each thread, so that the race happens in most runs.
 */
@Tag("long")
class SlowJarIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"(/[^\"#]+)");

    @TempDir
    Path directory;

    private final int port = FreePorts.next();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void theServerAnswersAllFirstRequests() throws Exception {
        assertAnswers("-jar", ServerCommand.jar(),
                "--roster.cluster.port=" + FreePorts.next());
    }

    @Test
    void theStandaloneConsoleAnswersAllFirstRequests() throws Exception {
        try (RosterProcess server = RosterProcess.builder().build().start().awaitReady()) {
            assertAnswers("-Dloader.main=dev.roster.console.RosterConsole", "-cp", ServerCommand.jar(),
                    "org.springframework.boot.loader.launch.PropertiesLauncher",
                    "--roster.console.server-url=" + server.address());
        }
    }

    private void assertAnswers(String... program) throws Exception {
        Tools.require("strace");
        List<String> command = new ArrayList<>(List.of("strace", "-f", "--seccomp-bpf", "-o", "/dev/null", "-e",
                "trace=pread64", "-e", "inject=pread64:delay_exit=300:when=1..10000",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=2"));
        command.addAll(List.of(program));
        command.add("--server.port=" + port);
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile()).start();
        try {
            String page = await().atMost(TIMEOUT.multipliedBy(3)).ignoreExceptions()
                    .until(() -> get("/console/sign-in").join(), response -> response.statusCode() == 200).body();
            List<String> files = LINK.matcher(page).results().map(link -> link.group(1)).toList();
            assertThat(files).isNotEmpty();
            for (String firstUse : List.of("/console/", "/actuator/health", "/api/v1/cluster", "/missing",
                    files.getFirst() + ".missing", "/api/v1/openapi.yaml")) {
                var responses = files.stream().flatMap(file -> Stream.of(file, file, firstUse)).map(this::get).toList();
                assertThat(responses).allSatisfy(response -> assertThat(response.join().statusCode()).isLessThan(500));
            }
        } catch (CompletionException e) {
            throw new AssertionError("a request got no response:\n" + threadsOf(process), e);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.waitFor();
            http.shutdownNow();
        }
    }

    /** A hang is rare, so its one occurrence has to show the cause. */
    private String threadsOf(Process strace) throws IOException {
        Path dump = directory.resolve("threads");
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(strace.children().findAny().orElseThrow().pid()), "Thread.dump_to_file", dump.toString())
                .inheritIO().start().onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        return Files.readString(directory.resolve("output")) + Files.readString(dump);
    }

    private CompletableFuture<HttpResponse<String>> get(String path) {
        return http.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                HttpResponse.BodyHandlers.ofString()).orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
