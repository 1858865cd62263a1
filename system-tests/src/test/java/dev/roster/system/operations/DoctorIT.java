package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.system.Tools;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code doctor} says when the causes are real. It prints that, word for word. */
@Tag("e2e")
class DoctorIT {
    private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");

    /** What depends on the machine of the build, and on how busy it is. */
    private static final String OF_THE_MACHINE = "\\w+ +(disk-speed|disk-kind|disk-room|open-files|memory|versions +Roster) .*";

    @TempDir
    private Path folder;

    @Test
    void findsNothingWrongBesideAMemberThatRuns() throws Exception {
        try (RosterProcess member = RosterProcess.builder().build().start().awaitReady()) {
            Path data = member.dataDirectory();
            Path password = Files.writeString(folder.resolve("password"), member.adminPassword());
            List<Path> before = list(data);

            ServerCommand said = doctor("a healthy machine", List.of(), "--roster.data-dir=" + data,
                    "--server.port=" + member.address().getPort(), "--password-file=" + password);

            assertThat(said.output().lines()).filteredOn(line -> !line.matches(OF_THE_MACHINE + "|Verdict.*"))
                    .allMatch(line -> line.startsWith("good"));
            assertThat(said.output()).contains("and is in use", "member-1 hears from 1 of 1", "member-1 runs ",
                    "that of member-1 is ").doesNotContain(member.adminPassword());
            assertThat(said.exitCode() == 0).isEqualTo(said.output().contains("Verdict: good"));
            assertThat(list(data)).isEqualTo(before);
            assertThat(member.isReady()).isTrue();
        }
    }

    @Test
    @Tag("long")
    void warnsOfASlowDisk() throws Exception {
        List<String> slow = List.of(Tools.require("strace").toString(), "-f", "-qq", "--seccomp-bpf", "-o", "/dev/null",
                "-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:delay_enter=40ms");

        ServerCommand said = doctor("a slow disk", slow, freePort());

        assertThat(said.output()).containsPattern("(warning|bad) +disk-speed +a sync takes .*; expected a median of"
                + " 10 ms at most\\. .* put roster.data-dir on a local SSD");
        assertThat(said.exitCode()).isEqualTo(said.output().contains("Verdict: warning") ? 3 : 4);
    }

    @Test
    @Tag("long")
    void tellsOfAFullDisk() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(run(List.of("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", disk.toString())).exitCode() == 0,
                "a file system of limited size can't be mounted here: that takes root");
        try {
            Files.write(disk.resolve("ballast"), new byte[128 << 20]);

            ServerCommand said = doctor("a full disk", List.of(), "--roster.data-dir=" + disk.resolve("data"),
                    freePort());

            assertThat(said.output()).contains("bad      disk-room    0 KiB of 128 MiB are free; expected 1 GiB or"
                    + " more. Data that keeps growing is rejected until there are 128 MiB: enlarge the disk");
            assertThat(said.exitCode()).isEqualTo(4);
        } finally {
            run(List.of("umount", "-l", disk.toString()));
        }
    }

    @Test
    @Tag("long")
    void tellsOfAnExpiredCertificate() throws Exception {
        run(List.of(BIN.resolve("keytool").toString(), "-genkeypair", "-keyalg", "EC", "-dname",
                "CN=roster.example.org",
                "-startdate", "-93d", "-validity", "90", "-keystore", "web.p12", "-storepass", "changeit"));
        Files.writeString(folder.resolve("roster.yaml"), """
                server.ssl:
                  key-store: web.p12
                  key-store-password: changeit
                """);

        ServerCommand said = doctor("an expired certificate", List.of(), freePort());

        assertThat(said.output()).containsPattern("bad      certificate  server.ssl has CN=roster.example.org, which"
                + " expired [23] days ago, at \\S+; expected 7 days or more left\\. Clients that verify it cannot connect\\."
                + " Renew it").doesNotContain("changeit");
        assertThat(said.exitCode()).isEqualTo(4);
    }

    private ServerCommand doctor(String title, List<String> wrapper, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of(BIN.resolve("java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar",
                ServerCommand.jar(), "doctor"));
        command.addAll(List.of(arguments));
        ServerCommand said = run(command);
        System.out.printf("--- doctor on %s%n%s--- exit code %d%n%n", title, said.output(), said.exitCode());
        return said;
    }

    private ServerCommand run(List<String> command) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s ends", command).isTrue();
            return new ServerCommand(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static String freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "--server.port=" + free.getLocalPort();
        }
    }
}
