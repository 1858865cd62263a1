package dev.roster.system.walkthrough;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterServerExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of {@code config-samples/rollouts}. */
@Tag("long")
class RolloutSampleIT {

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @Test
    void showsCanariesALaneAndAFlag(@TempDir Path directory) throws Exception {
        Tools.require("curl");
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("sh", "../config-samples/rollouts/rollouts.sh")
                .redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(Map.of("ROSTER_URL", ROSTER.address().toString(), "ROSTER_PASSWORD_FILE",
                Files.writeString(directory.resolve("password"), ROSTER.adminPassword()).toString(), "JAVA_HOME",
                System.getProperty("java.home"), "STOREFRONT_PORT", Integer.toString(FreePorts.next())));

        Process script = builder.start();
        try {
            boolean ended = script.waitFor(Duration.ofMinutes(10));
            String printed = Files.readString(output);
            System.out.println(printed);
            assertThat(ended && script.exitValue() == 0).as(printed).isTrue();
            assertThat(printed.lines()).containsSubsequence("2.0: rolled_back", "2.1: promoted",
                    "in the lane: prices 3.0-dev", "outside: prices 2.1", "tester: prices 2.1, free shipping",
                    "guest: prices 2.1");
        } finally {
            script.descendants().forEach(ProcessHandle::destroyForcibly);
            script.destroyForcibly();
        }
    }
}
