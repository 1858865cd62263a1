package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Java part of {@code bin/roster.cmd}, with the real server. The stand-in of Maven only copies the jar of this build. On Windows,
 * {@code .ci/start-twice} runs the whole launcher.
 */
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the stand-in of Maven is a shell script")
class WindowsLauncherIT {

    @TempDir
    private Path folder;
    private Path clone;

    @BeforeEach
    void makeClone() throws IOException {
        clone = folder.resolve("my clone");
        Program.copyFromProject(clone, List.of(".mvn/maven.config", "docs/reference/commands.md", "pom.xml"));
        assertThat(Files.writeString(clone.resolve("mvnw"), """
                #!/bin/sh
                echo 'Maven runs'
                mkdir -p registry-server/target && cp '%s' registry-server/target
                """.formatted(Program.SERVER_JAR)).toFile().setExecutable(true)).isTrue();
    }

    @Test
    void buildsOnceAndRunsTheServerAndItsCommands() throws Exception {
        int port = Program.freePort();
        try (Program server = launch("start", "--server.port=" + port, "--roster.cluster.port=" + Program.freePort())) {
            server.awaitReady(port);
            assertThat(server.output()).contains("Maven runs");
            assertThat(clone.resolve("data/admin-password")).exists();
            assertThat(launch("members", "--url=http://127.0.0.1:" + port).end(0)).contains("member-1")
                    .doesNotContain("Maven runs");
        }

        Files.writeString(Files.createDirectories(clone.resolve("admin-ui/src/main")).resolve("new"), "");
        assertThat(launch("members", "--no-such-option").end(2)).contains("Maven runs", "--no-such-option");
    }

    @Test
    void helpsAndRejectsWithoutBuilding() throws Exception {
        assertThat(launch("help").end(0)).contains("start [--property=value", "backup, ");
        assertThat(launch("samples").end(2)).contains("unknown command 'samples'");
        assertThat(launch("start", "7400").end(2)).contains("--name=value, not '7400'");
        assertThat(clone.resolve("registry-server")).doesNotExist();
    }

    private Program launch(String... arguments) throws IOException {
        return Program.start(folder, Map.of("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1", "ROSTER_DATA", "data"),
                Stream.concat(Stream.of(Program.JDK.resolve("bin/java"),
                        Program.PROJECT.resolve("bin/lib/WindowsLauncher.java"), clone), Stream.of(arguments))
                        .toArray());
    }
}
