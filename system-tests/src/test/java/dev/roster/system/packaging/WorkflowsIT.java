package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workflows of GitHub cannot run in a test, so actionlint checks them, and shellcheck their commands. */
@Tag("long")
class WorkflowsIT {

    @Test
    void passTheLinters(@TempDir Path folder) throws Exception {
        List<Object> command = new ArrayList<>(List.of(Tools.requireFromConda("actionlint", "actionlint"), "-verbose",
                "-shellcheck=" + Tools.require("shellcheck")));
        try (Stream<Path> workflows = Files.list(Program.PROJECT.resolve(".github/workflows"))) {
            workflows.forEach(command::add);
        }

        assertThat(Program.run(folder, command.toArray())).contains("release.yml", "Found 0 errors");
    }
}
