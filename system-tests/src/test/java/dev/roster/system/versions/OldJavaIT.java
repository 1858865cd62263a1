package dev.roster.system.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server's jar on the Java of many applications. */
@Tag("compat")
class OldJavaIT {

    @Test
    void saysWhichJavaTheServerNeeds(@TempDir Path directory) throws IOException, InterruptedException {
        Path jar = Path.of("../registry-server/target",
                "registry-server-" + System.getProperty("roster.version") + "-exec.jar").toAbsolutePath();
        try (JavaProcess server = JavaProcess.start(17, directory, List.of("-jar", jar.toString()))) {
            assertThat(server.awaitExit()).isOne();
            assertThat(server.output()).contains("The Roster server needs Java 25 or newer, but this is Java 17 (")
                    .doesNotContain("Exception");
        }
    }
}
