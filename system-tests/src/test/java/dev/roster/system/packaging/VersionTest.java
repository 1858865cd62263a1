package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The version is set in one place, and {@code build/set-version} keeps the files that spell it out equal to it. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs a shell script")
class VersionTest {
    private static final String VERSION = System.getProperty("roster.version");
    private static final String CONTAINER = "registry-test/src/main/java/dev/roster/test/RosterContainer.java";

    @TempDir
    private Path folder;

    @Test
    void allFilesNameTheVersionOfTheBuild() throws Exception {
        assertThat(Program.PROJECT.resolve(".mvn/maven.config")).content().contains("-Drevision=" + VERSION + "\n");
        Program.run(folder, Program.PROJECT.resolve("build/set-version"), "--check");
    }

    @Test
    void findsAndRewritesNamesOfAnotherVersion() throws Exception {
        List<String> files = List.of("helm/roster/Chart.yaml", "docker/Dockerfile", "docker/compose.yaml",
                "docs/operating/install.md", "docs/start/quickstart.md", "config-samples/README.md",
                "config-samples/chart/Chart.yaml", "config-samples/Dockerfile", "docker/controller.Dockerfile",
                CONTAINER);
        Program.copyFromProject(folder, files);
        Program.copyFromProject(folder, List.of("build/set-version", "bin/lib/common.sh", ".mvn/maven.config"));
        String history = "Since " + VERSION + ".\n<artifactId>other</artifactId>\n<version>" + VERSION + "</version>\n";
        Files.writeString(folder.resolve("README.md"), history);
        Path script = folder.resolve("build/set-version");

        Files.writeString(folder.resolve(".mvn/maven.config"), "-Drevision=98.7.6\n");
        assertThat(Program.start(folder, Map.of(), script, "--check").end(1)).contains(files);
        Program.start(folder, Map.of(), script, "98.7").end(2);
        Program.run(folder, script, "98.7.6-rc.1");
        Program.run(folder, script, "98.7.6");

        Program.run(folder, script, "--check");
        for (String file : files) {
            assertThat(folder.resolve(file)).hasContent(Files.readString(Program.PROJECT.resolve(file))
                    .replaceAll("(?<![.\\d])" + VERSION.replace(".", "\\."), "98.7.6"));
        }
        assertThat(folder.resolve("README.md")).hasContent(history);
    }
}
