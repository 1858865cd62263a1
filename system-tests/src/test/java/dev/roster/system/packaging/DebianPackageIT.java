package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.system.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The .deb, by Debian's own tools. */
@EnabledIfSystemProperty(named = Program.LONG, matches = "true")
@Tag("long")
class DebianPackageIT {

    @TempDir
    private static Path folder;
    private static Path deb;

    @BeforeAll
    static void pack() throws Exception {
        Tools.require("dpkg-deb");
        deb = Packages.deb();
    }

    @Test
    void contentsLintian() throws Exception {
        assertThat(Program.run(folder, Tools.require("lintian"), "--allow-root", "--fail-on=error,warning", deb))
                .doesNotContain("E: ", "W: ");
    }

    @Test
    void isInstalledUpgradedAndPurgedWithoutARestartOrALoss() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "a scratch root takes root");
        Path script = Path.of("src/test/resources/dev/roster/system/packaging/life-of-a-deb.sh").toAbsolutePath();

        String said = Program.run(folder, "unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", script, deb,
                Files.createDirectory(folder.resolve("scratch")), Program.freePort());

        System.out.print(said);
        assertThat(said).contains("Roster is not started", "roster goes on with the version before", "is kept")
                .endsWith("all as it should be\n");
    }
}
