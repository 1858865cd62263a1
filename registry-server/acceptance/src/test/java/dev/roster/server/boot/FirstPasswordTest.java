package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.ReadsOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;

@ReadsOutput
class FirstPasswordTest {

    @Test
    void theLogNamesTheFileAndNotThePassword(@TempDir Path directory, CapturedOutput output) throws IOException {
        try (var _ = RosterServer.builder().run("--server.port=0", "--logging.level.roster.start=info",
                "--roster.data-dir=" + directory)) {
            await().atMost(Duration.ofSeconds(30)).until(() -> output.getAll().contains("Roster is ready"));
            Path file = directory.resolve("admin-password");

            assertThat(output).contains(file.toString()).doesNotContain(Files.readString(file).strip());
        }
    }
}
