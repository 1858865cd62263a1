package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive, unpacked in a folder with a blank in its name, and called by a link. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class ArchiveIT {

    @TempDir
    private static Path folder;
    private static Path home;
    private static Path roster;

    @BeforeAll
    static void unpack() throws Exception {
        Path archive = Packages.archive();
        home = Files.createDirectory(folder.resolve("un packed"));
        Program.run(folder, "tar", "-xf", archive, "-C", home, "--strip-components=1");
        roster = Files.createSymbolicLink(folder.resolve("roster"), home.resolve("bin/roster"));
    }

    @Test
    void runsAMemberOnItsOwnJavaWithTheSettingsOfItsFolder() throws Exception {
        int port = Program.freePort();
        Path settings = Files.createDirectory(folder.resolve("etc"));
        Path data = folder.resolve("var");
        Files.writeString(settings.resolve("roster.yaml"), Files.readString(home.resolve("etc/roster.yaml"))
                .replace("/var/lib/roster", data.toString()) + "server.port: " + port + "\n");
        Files.writeString(settings.resolve("jvm.options"), "-Xmx640m\n-XX:+UseG1GC\n-XX:TieredStopAtLevel=1\n");
        Map<String, String> variables = Map.of("ROSTER_SETTINGS", settings.toString());
        String password = "--password-file=" + data.resolve("admin-password");

        try (Program member = Program.start(folder, variables, roster, "start")) {
            member.awaitReady(port);

            assertThat(member.process().info().command()).hasValue(home.toRealPath() + "/runtime/bin/java");
            assertThat(Path.of("/proc", Long.toString(member.process().pid()), "maps")).content()
                    .contains("start-up.aot");
            assertThat(Program.get(port, "/console/sign-in").body()).contains("登录");
            assertThat(Program.run(folder, roster, "members", "--url=http://127.0.0.1:" + port, password))
                    .contains("member-1", "leader");
            try (Program doctor = Program.start(folder, variables, roster, "doctor")) {
                assertThat(doctor.end(0, 3, 4)).contains(settings + "/roster.yaml", "a heap of 640 MiB",
                        "and is in use");
            }

            member.process().destroy();
            assertThat(member.end(143)).doesNotContain("ERROR", "Exception");
        }
    }

    @Test
    void knowsTheCommandsOfTheJarAndStartsNoServerForOthers() throws Exception {
        assertThat(Program.run(folder, roster, "help")).contains("  start ", "  agent ", "  doctor\n", "  cluster\n",
                "Lists or changes the members");
        assertThat(Program.run(folder, roster, "version")).startsWith("Roster " + System.getProperty("roster.version"));

        try (Program misspelt = Program.start(folder, Map.of(), roster, "doctr");
                Program lost = Program.start(folder, Map.of("ROSTER_SETTINGS", "/no/such/folder"), roster, "start")) {
            assertThat(misspelt.end(2)).contains("unknown command 'doctr'");
            assertThat(lost.end(2)).contains("which is not a folder");
        }
    }

    @Test
    void hasLicencesAndAuthorities() {
        assertThat(home.resolve("LICENSE")).isNotEmptyFile();
        assertThat(home.resolve("NOTICE")).isNotEmptyFile();
        assertThat(home.resolve("THIRD-PARTY.txt")).content().contains("Nathan Sweet");
        assertThat(home.resolve("roster.cdx.json")).content().contains("CycloneDX");
        assertThat(home.resolve("CHANGELOG.md")).isNotEmptyFile();
        assertThat(home.resolve("runtime/legal/java.base/LICENSE")).isNotEmptyFile();
        assertThat(home.resolve("runtime/lib/security/cacerts")).isNotEmptyFile()
                .matches(file -> !Files.isSymbolicLink(file), "is no link out of the archive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"roster.service", "roster-agent.service"})
    void hasUnitsThatSystemdTakesAndFindsHardened(String name) throws Exception {
        Path analyze = Tools.require("systemd-analyze");
        Path unit = Files.writeString(folder.resolve(name), Files.readString(home.resolve("systemd").resolve(name))
                .replace("/opt/roster/bin/roster", roster.toString()));

        assertThat(Program.run(folder, analyze, "verify", unit)).doesNotContain(name);
        // In tenths, of 10 for a unit without any protection.
        System.out.println(Program.run(folder, analyze, "security", "--offline=true", "--threshold=20", unit).lines()
                .filter(line -> line.contains("Overall")).findFirst().orElseThrow());
    }
}
