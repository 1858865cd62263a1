package dev.roster.system.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.JavaProcess;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The built image as {@code docker run} would start it: its entry point runs as process 1, and sees only its files. */
@Tag("long")
class ImageFilesIT {

    /** The changes of the file system stay in the test's folder. */
    private static final String MOUNTS = """
            mkdir -p root changes work
            mount -t overlay -o lowerdir='%s',upperdir=changes,workdir=work image root
            mkdir -p root/proc root/dev
            mount -t proc proc root/proc
            mount --rbind /dev root/dev
            echo "127.0.0.1 localhost in-hosts $(uname -n)" >root/etc/hosts
            """;

    @TempDir
    private Path folder;

    @Test
    void hasNoShellAndNoSetuidFile() throws Exception {
        for (BuiltImage image : List.of(BuiltImage.server(), BuiltImage.controller())) {
            assertThat(image.user()).isEqualTo("7400:7400");
            assertThat(Docker.command(List.of("find", image.root().toString(), "-name", "sh", "-o", "-name", "bash",
                    "-o", "-perm", "/6000"))).isEmpty();
        }
    }

    @Test
    void commandsUseTheDataDirectoryOfTheServer() throws Exception {
        try (JavaProcess command = run("force-new-cluster")) {
            assertThat(command.awaitExit()).isEqualTo(1);
            assertThat(command.output()).contains("/var/lib/roster").doesNotContain("roster/data");
        }
    }

    @Test
    void hasAllThatAMemberNeeds() throws Exception {
        try (JavaProcess command = run("join-token", "zugehörig")) {
            assertThat(command.awaitExit()).as(command::output).isZero();
            assertThat(command.output()).contains("zugehörig holds the join token");
        }
        int port = FreePorts.next();
        try (JavaProcess member = run("--server.address=127.0.0.1", "--server.port=" + port,
                "--roster.cluster.join-token-file=zugehörig",
                "--roster.cluster.members=member-1=in-hosts:" + FreePorts.next());
                HttpClient http = HttpClient.newHttpClient()) {
            await().atMost(Duration.ofMinutes(5))
                    .untilAsserted(() -> assertThat(member.output()).contains("Roster is ready"));

            assertThat(http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/console/sign-in"))
                    .header("Accept-Language", "zh-CN").build(), HttpResponse.BodyHandlers.ofString()).body())
                    .contains("登录");
            ProcessHandle java = member.process().children().findFirst().orElseThrow();
            Path process = Path.of("/proc", Long.toString(java.pid()));
            assertThat(process.resolve("status")).content().contains("Uid:\t7400\t7400")
                    .containsPattern("NSpid:.*\t1\n");
            assertThat(process.resolve("maps")).content().contains("/opt/roster/start-up.aot");
            java.destroy();
            assertThat(member.awaitExit()).isEqualTo(143);
            assertThat(member.output()).contains("Starting AOT-processed").doesNotContain("ERROR", "Exception", "[aot");
        }
    }

    /** By a script, since this JVM may not be able to pass other letters than those of ASCII to a process. */
    private JavaProcess run(String... arguments) throws IOException, InterruptedException {
        BuiltImage image = BuiltImage.server();
        String command = Stream
                .of(image.enter(Path.of("root"), 7400, 7400, "", Map.of()), image.entryPoint(), List.of(arguments))
                .flatMap(List::stream).collect(Collectors.joining("' '", "exec '", "'"));
        Path script = Files.writeString(Files.createTempFile(folder, "run", ".sh"),
                MOUNTS.formatted(image.root()) + command);
        Path log = Files.createTempFile(folder, "output", ".log");
        ProcessBuilder builder = new ProcessBuilder("unshare", "--mount", "--pid", "--fork", "sh", "-e",
                script.toString()).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        return new JavaProcess(builder.start(), log);
    }
}
