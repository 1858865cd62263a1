package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.system.walkthrough.SampleProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The file system of the image, without an engine: the commands of the Dockerfile run in it as the image's user, and see nothing else. */
@EnabledIfSystemProperty(named = Program.LONG, matches = "true")
@Tag("long")
class ImageRootIT {

    @TempDir
    private Path folder;

    @Test
    void hasAllThatAMemberNeedsAndNoShell() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "changing the root takes root");
        assemble();
        try (Program training = inside(last("RUN"))) {
            assertThat(training.end(0)).contains("Trained the AOT cache on a cluster");
        }
        Files.move(root().resolve("tmp/start-up.aot"), root().resolve("opt/roster/start-up.aot"));
        System.out.print(Program.run(folder, "du", "-sm", "root/opt/java", "root/opt/roster/start-up.aot",
                "root/opt/roster", "root"));

        List<String> token = last("ENTRYPOINT");
        token.addAll(List.of("join-token", "zugehörig"));
        try (Program command = inside(token)) {
            assertThat(command.end(0)).contains("zugehörig holds the join token");
        }
        int port = Program.freePort();
        List<String> start = last("ENTRYPOINT");
        start.addAll(1, List.of("-XX:AOTMode=on"));
        start.addAll(List.of("--server.port=" + port, "--roster.cluster.join-token-file=zugehörig",
                "--roster.cluster.members=member-1=in-hosts:" + Program.freePort()));
        try (Program member = inside(start)) {
            member.awaitReady(port);

            assertThat(Program.get(port, "/console/sign-in").body()).contains("登录");
            runController(port);
            ProcessHandle java = member.process().children().findFirst().orElseThrow();
            assertThat(Path.of("/proc", Long.toString(java.pid()), "status")).content().contains("Uid:\t7400\t7400");
            java.destroy();
            assertThat(member.end(143)).doesNotContain("ERROR", "Exception");
        }
        assertThat(Program.run(folder, "find", "root", "-name", "sh", "-o", "-name", "bash", "-o", "-perm", "/6000"))
                .isEmpty();
    }

    /** The member stands in for both sides and rejects the token, so this only shows that both clients load and call. */
    private void runController(int memberPort) throws Exception {
        Path home = Files.createDirectories(root().resolve("opt/roster-controller"));
        Files.copy(SampleProcess.jar("kubernetes-controller"), home.resolve("controller.jar"));
        Files.copy(Program.PROJECT.resolve("kubernetes-controller/jvm.options"), home.resolve("jvm.options"));
        Files.writeString(root().resolve("token"), "invalid");
        int port = Program.freePort();
        String connection = """
                {"addresses": ["http://127.0.0.1:%d"], "tokenFile": "/token"}""".formatted(memberPort);
        String settings = """
                ROSTER_CONTROLLER_SETTINGS={"cluster": "a", "namespace": "a", "name": "a", "audience": "a", "namespaces": {},
                 "listen": "http://127.0.0.1:%d", "roster": %s, "kubernetes": %s}""".formatted(port, connection,
                connection);
        try (Program _ = inside(last("controller.Dockerfile", "ENTRYPOINT"), settings)) {
            await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(
                    () -> assertThat(Program.get(port, "/metrics").body()).contains("roster_controller_problems 2"));
        }
    }

    private Path root() {
        return folder.resolve("root");
    }

    /** Does what the Dockerfile copies, and adds what an engine gives to every container. */
    private void assemble() throws Exception {
        Program.run(folder, Program.PROJECT.resolve("packaging/make-image-root"), Program.JDK, root());
        Files.copy(Program.SERVER_JAR, folder.resolve("roster.jar"));
        Program.run(folder, root().resolve("opt/java/bin/java"), "-Djarmode=tools", "-jar", "roster.jar", "extract",
                "--destination", "root/opt/roster");
        for (String file : List.of("jvm.options", "few-cores.flags")) {
            Files.copy(Program.PROJECT.resolve("registry-server/" + file), root().resolve("opt/roster/" + file));
        }
        Program.run(folder, "install", "-d", "-o", "7400", "-g", "7400", "root/var/lib/roster");

        Program.run(folder, "mkdir", "root/proc", "root/dev");
        Program.run(folder, "mknod", "-m", "666", "root/dev/random", "c", "1", "8");
        Program.run(folder, "mknod", "-m", "666", "root/dev/urandom", "c", "1", "9");
        Files.writeString(root().resolve("etc/hosts"),
                "127.0.0.1 localhost in-hosts " + Program.run(folder, "uname", "-n"));
    }

    /** Returns the words of the last instruction of a kind. */
    private static List<String> last(String instruction) throws IOException {
        return last("Dockerfile", instruction);
    }

    private static List<String> last(String dockerfile, String instruction) throws IOException {
        String line = Files.readAllLines(Program.PROJECT.resolve("docker/" + dockerfile)).stream()
                .filter(one -> one.startsWith(instruction + " [")).toList().getLast();
        return new ArrayList<>(
                Pattern.compile("\"([^\"]*)\"").matcher(line).results().map(word -> word.group(1)).toList());
    }

    /** By a script, since this JVM may not be able to hand other letters than those of ASCII to a process. */
    private Program inside(List<String> command, String... variables) throws IOException {
        // The root has to be a mount, as that of a container is: the server asks on which one its data lies.
        Path script = Files.writeString(Files.createTempFile(folder, "inside", ".sh"),
                "mount --bind root root &&"
                        + " exec env -i" + String.join("", Stream.of(variables).map(one -> " '" + one + "'").toList())
                        + " PATH=/opt/java/bin LANG=C.UTF-8 ROSTER_DATADIR=/var/lib/roster \"$(command -v unshare)\" --pid"
                        + " --fork --kill-child --mount-proc --root=root --wd=/var/lib/roster --setuid=7400 --setgid=7400 "
                        + String.join(" ", command));
        return Program.start(folder, Map.of(), "unshare", "--mount", "sh", script);
    }
}
