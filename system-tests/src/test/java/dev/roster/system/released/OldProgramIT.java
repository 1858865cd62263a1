package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterServerExtension;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A program that was compiled with the client of the first release runs with today's client in its place, and with today's server. */
@Tag("compat")
class OldProgramIT {

    @RegisterExtension
    static final RosterServerExtension roster = new RosterServerExtension();

    @TempDir
    Path directory;

    @Test
    void runsAsItWasCompiledThen() throws Exception {
        assertThat(RosterClient.class.getResource("RosterClient.class")).as("today's client").isNotNull();
        try (InputStream compiled = OldProgramIT.class.getResourceAsStream("OldProgram-class")) {
            Files.copy(compiled, directory.resolve("OldProgram.class"));
        }
        Path output = directory.resolve("output");

        Process program = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                directory + System.getProperty("path.separator")
                        + System.getProperty("java.class.path"),
                "OldProgram", roster.address().toString(), roster.issueToken(Role.ADMIN)).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();

        assertThat(program.waitFor(2, TimeUnit.MINUTES)).isTrue();
        List<String> said = Files.readAllLines(output);
        assertThat(said).filteredOn(line -> line.startsWith("right ")).containsExactly("right watch", "right versions",
                "right refusal", "right list", "right instance", "right status", "right deregister", "right lock",
                "right counter", "right queue", "right cluster");
        assertThat(said).noneMatch(line -> line.startsWith("WRONG"));
        assertThat(program.exitValue()).as("%s", said).isZero();
    }
}
