package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The command line as it ships alone, unpacked into a folder with a space and called through a link. */
@Tag("e2e")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is a shell script")
class CommandLineArchiveIT {
    private static final String VERSION = System.getProperty("roster.version");
    private static final Path DOWNLOAD = Program.PROJECT
            .resolve("registry-cli/target/roster-cli-" + VERSION + ".tar.gz");

    @TempDir
    private Path folder;
    private Path home;

    @BeforeEach
    void unpack() throws Exception {
        Program.run(Files.createDirectory(folder.resolve("my tools")), "tar", "-xzf", DOWNLOAD);
        home = folder.resolve("my tools/roster-cli-" + VERSION);
        Files.createSymbolicLink(folder.resolve("roster"), folder.relativize(home.resolve("bin/roster")));
    }

    @Test
    void isSmallAndHasTheLicenseOfEachLibrary() throws Exception {
        assertThat(Files.size(DOWNLOAD)).isLessThan(15_000_000);
        assertThat(home.resolve("lib").toFile().list())
                .filteredOn(name -> name.endsWith(".jar") && !name.startsWith("registry-")).isNotEmpty()
                .hasSameElementsAs(Files.readAllLines(home.resolve("THIRD-PARTY.txt")).stream()
                        .filter(line -> line.matches("\\S+\\.jar")).toList());
    }

    @Test
    void makesAClassDataArchiveAndSurvivesItsDamage() throws Exception {
        String call = "ROSTER_CLI_CACHE=\"$PWD/my cache\" ./roster version";
        String version = shell(call, 0);
        assertThat(version).startsWith("Roster " + VERSION + ", Java ").hasLineCount(1);
        Path archive = folder.resolve(await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(1))
                .until(() -> shell("find . -name classes.jsa || true", 0).strip(), found -> found.endsWith(".jsa")));

        assertThat(archive.resolveSibling("log")).content().contains("a: 1").doesNotContain("roster: ", "SLF4J");
        assertThat(shell("_JAVA_OPTIONS=-Xlog:class+load " + call + " | grep RosterCli", 0))
                .contains("RosterCli source: shared objects file");

        byte[] bytes = Files.readAllBytes(archive);
        Arrays.fill(bytes, bytes.length / 10, bytes.length / 2, (byte) 1);
        Files.delete(archive);
        Files.write(archive, bytes);
        assertThat(shell(call + " 2>/dev/null", 0)).isEqualTo(version);
    }

    @Test
    void keepsTheJvmOffStandardOutput() throws Exception {
        assertThat(shell("JDK_JAVA_OPTIONS=-Xmx1k ./roster version >out", 1)).contains("heap");
        assertThat(folder.resolve("out")).isEmptyFile();
    }

    @Test
    void saysWhichJavaItNeeds() throws Exception {
        assertThat(shell("JAVA_HOME=old ./roster version", 1)).contains("JAVA_HOME is old", "Java 17");
        assertThat(shell("""
                mkdir -p old/bin
                echo "echo 'openjdk full version \\"11.0.2+9\\"'" >old/bin/java
                chmod +x old/bin/java
                JAVA_HOME=old ./roster version""", 1)).contains("older than Java 17");
    }

    private String shell(String line, int code) throws Exception {
        try (Program program = Program.start(folder,
                Map.of("JAVA_HOME", Program.JDK.toString(), "ROSTER_CLI_CACHE", "off"), "sh", "-c", line)) {
            return program.end(code);
        }
    }
}
