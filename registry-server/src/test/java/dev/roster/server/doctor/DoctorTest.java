package dev.roster.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.doctor.Finding.Level;
import dev.roster.server.identity.TestAuthority;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.trust.JoinToken;
import dev.roster.server.trust.JoinTokenFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** What is said of settings, files and ports that are as the test has made them, on a machine and with clocks of its own. */
class DoctorTest {
    private static final long GIB = 1L << 30;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    private Path folder;

    private final Map<String, Object> variables = new HashMap<>();
    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
    private Machine machine = machine(2 * GIB, 8 * GIB, 65_536);
    private Instant now = Instant.now();
    private Duration sync = Duration.ofMillis(1);
    private Consumer<Environment> startCheck = _ -> {};

    @BeforeEach
    void useOwnFolder() {
        variables.put("ROSTER_DATADIR", folder.resolve("data").toString());
        variables.put("SPRING_CONFIG_ADDITIONALLOCATION", "optional:file:" + folder + "/");
        variables.put("SERVER_PORT", "0");
    }

    private Machine machine(long heap, long memory, long files) {
        return new Machine("0.1.0", "25", today.minusMonths(1), "roster", heap, memory, OptionalLong.of(files));
    }

    private Report examine(String... arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        AtomicLong nanos = new AtomicLong();
        return new Doctor(machine, () -> now, () -> nanos.addAndGet(sync.toNanos()), new SecureRandom(), startCheck)
                .examine(environment, List.of(arguments), null);
    }

    /** Returns the lines of one check, with single blanks. */
    private String said(String check, String... arguments) {
        return String.join("\n", examine(arguments).findings().stream().filter(finding -> finding.check().equals(check))
                .map(finding -> finding.line().replaceAll(" +", " ")).toList());
    }

    @Test
    void looksAtAllBeforeTheFirstStartAndLeavesNothing() {
        Report report = examine();

        assertThat(report.findings()).extracting(Finding::check).containsExactly("settings", "versions", "memory",
                "open-files", "data", "disk-kind", "disk-room", "disk-speed", "clock", "certificate", "members");
        assertThat(report.findings()).noneMatch(finding -> finding.level() == Level.BAD);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void takesArgumentsBeforeVariablesBeforeTheFile() throws IOException {
        Files.writeString(folder.resolve("roster.yaml"), "roster.store.max-size: 10MB");
        assertThat(said("settings")).contains(folder.resolve("roster.yaml").toString());
        assertThat(said("memory")).contains("may hold 10 MiB");

        variables.put("ROSTER_STORE_MAXSIZE", "20MB");
        assertThat(said("memory")).contains("may hold 20 MiB");
        assertThat(said("memory", "--roster.store.max-size=30MB")).contains("may hold 30 MiB");
    }

    @Test
    void namesSettingsThatTheServerWouldRefuse() {
        assertThat(said("settings", "--roster.watch.max-streams=0")).startsWith("bad")
                .contains("roster.watch.max-streams is '0'");
        assertThat(said("settings", "--roster.cluster.port=many")).contains("roster.cluster.port is 'many'");
        assertThat(said("settings", "--roster.store.max-size=9TB")).contains("roster.store", "expected 1MB to 512GB");
        assertThat(said("settings", "--roster.protocol.enabled=gopher")).contains("gopher", "Name only these: etcd");
    }

    @Test
    void tellsWhyAStartWouldBeRefusedAndGoesOn() {
        startCheck = _ -> {
            throw new StartRefusedException("It is open.", "Close it.");
        };

        assertThat(said("settings"))
                .isEqualTo("bad settings It is open; expected settings with which the server starts. Close it.");
        assertThat(said("memory")).startsWith("good");
    }

    @Test
    void warnsOfNamesWithoutEffect() {
        assertThat(said("settings", "--roster.clustr.member=a", "--roster.watch.maxStreams=5",
                "--roster.check.allowed-addresses[0]=10.0.0.0/8").lines().skip(1))
                .singleElement().asString()
                .startsWith("warning settings roster.clustr.member is set, and has no effect");
    }

    @Test
    void showsNoSecret() throws IOException {
        assertThat(examine("--roster.secrets.master-key=hush", "--roster.cluster.join-token=hush",
                "--roster.cluster.members=member-1=127.0.0.1:" + freePort(), "--roster.pasword=hush").text())
                .contains("master-key", "join-token", "roster.pasword").doesNotContain("hush");

        Files.writeString(folder.resolve("roster.yaml"), "roster:\n  secrets:\n    master-key: hush: x\n");
        assertThat(examine().text()).contains("not valid YAML at line 3").doesNotContain("hush");
    }

    @Test
    void judgesMemoryAndOpenFiles() {
        assertThat(said("memory", "--roster.store.max-size=1GB")).startsWith("warning").contains("at most 896 MiB");

        machine = machine(GIB / 4, GIB, 4096);
        assertThat(said("memory")).startsWith("warning memory a heap of 256 MiB in 1 GiB");
        assertThat(said("open-files")).startsWith("warning").contains("4096", "20000 or more");

        machine = machine(GIB, GIB, 256);
        assertThat(said("memory")).startsWith("bad").contains("300 MiB beside the heap");
        assertThat(said("open-files")).startsWith("bad");
    }

    @Test
    void judgesClockAndAgeOfJava() throws IOException {
        Path log = Files.createFile(Files.createDirectories(folder.resolve("data/raft")).resolve("1.log"));
        Files.setLastModifiedTime(log, FileTime.from(now.plusSeconds(3600)));
        assertThat(said("clock")).startsWith("warning").contains("no earlier than the last write");

        now = now.plus(Duration.ofDays(400));
        assertThat(said("versions")).startsWith("warning");

        now = Instant.EPOCH;
        assertThat(said("clock")).startsWith("bad clock it is 1970-01-01T00:00:00Z");
    }

    @Test
    void judgesTheDisk() {
        sync = Duration.ofMillis(40);
        assertThat(said("disk-speed")).startsWith("warning disk-speed a sync takes 40 ms (median of 50)");
        sync = Duration.ofSeconds(5);
        assertThat(said("disk-speed")).startsWith("bad disk-speed a sync takes 5 s (median of 3)");

        Duration quick = Duration.ofMillis(1);
        assertThat(DiskSpeed.judge(List.of(quick, Duration.ofSeconds(2), quick), Duration.ofSeconds(1)).line())
                .startsWith("warning").contains("election timeout");
        assertThat(DataCheck.kind("nfs4").level()).isEqualTo(Level.WARNING);
        assertThat(DataCheck.room("disk-room", "some", GIB - 1, false).level()).isEqualTo(Level.WARNING);
    }

    @Test
    void warnsIfTheNextSnapshotMayNotFit() throws IOException {
        Path file = Files.createDirectories(folder.resolve("data/raft")).resolve("roster-7-0a1b2c3d.state");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(Files.getFileStore(folder).getUsableSpace());
        }

        assertThat(said("snapshot-room")).startsWith("warning").contains("enlarge the disk");
    }

    @Test
    void knowsDataOfOthersAndOfNewerVersions() throws IOException {
        Path member = Files.createDirectories(folder.resolve("data")).resolve("member");
        Files.writeString(member, "format=1\nmember=b\n");
        assertThat(said("data")).startsWith("bad").contains("Set roster.cluster.member to b");
        assertThat(said("data", "--roster.cluster.member=b")).startsWith("good");

        Files.writeString(member, "format=99\nmember=member-1\n");
        assertThat(said("data")).startsWith("bad").contains("data version 99", "Start the version that wrote it");
        assertThat(said("data", "--roster.data-dir=" + member)).startsWith("bad").contains("is no directory");
    }

    @Test
    void wantsPortsFreeUnlessTheMemberRuns() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, LOOPBACK)) {
            String taken = "--server.port=" + other.getLocalPort();
            String free = "--server.port=" + freePort();
            assertThat(said("port", taken)).startsWith("bad").contains("change server.port");
            assertThat(said("port", free)).startsWith("good");

            try (var _ = DataDirectory.open(folder.resolve("data"))) {
                assertThat(said("port", taken)).startsWith("good");
                assertThat(said("port", free)).startsWith("warning");
            }
        }
    }

    @Test
    void looksAtThePortsOfProtocols() throws IOException {
        int port = freePort();
        assertThat(said("port", "--server.port=" + port, "--roster.protocol.enabled=etcd",
                "--roster.protocol.etcd.port=" + port)).contains("(roster.protocol.etcd.port) is also server.port");

        try (DatagramSocket other = new DatagramSocket(0, LOOPBACK)) {
            assertThat(said("port", "--roster.protocol.enabled=dns", "--roster.protocol.port-offset=1",
                    "--roster.protocol.dns.port=" + (other.getLocalPort() - 1)))
                    .contains("bad port 127.0.0.1:" + other.getLocalPort() + "/udp");
        }
    }

    @Test
    void wantsAPortForOtherMembersOnlyIfThereAreSome() throws IOException {
        String alone = "--roster.cluster.members=member-1=127.0.0.1:" + freePort();

        assertThat(said("port", alone)).isEmpty();
        assertThat(said("port", alone + ",b=127.0.0.1:" + freePort())).contains("(roster.cluster.members) is free");
    }

    @Test
    void callsTheMembersOfTheList() throws IOException {
        try (ServerSocket b = new ServerSocket(0, 1, LOOPBACK)) {
            assertThat(said("peer", "--roster.cluster.members=member-1=127.0.0.1:%d,b=127.0.0.1:%d,c=127.0.0.1:%d"
                    .formatted(freePort(), b.getLocalPort(), freePort())).lines()).satisfiesExactly(
                            line -> assertThat(line).startsWith("good peer b="),
                            line -> assertThat(line).startsWith("warning peer c="));
        }
    }

    @Test
    void judgesTheCertificateForClients() throws Exception {
        assertThat(said("certificate", "--server.address=0.0.0.0")).startsWith("warning").contains("clear text");

        TestAuthority authority = new TestAuthority();
        authority.issue("CN=a").write(folder.resolve("a.crt"), folder.resolve("a.key"));
        authority.issue("CN=b").write(folder.resolve("b.crt"), folder.resolve("b.key"));
        variables.put("SERVER_SSL_CERTIFICATE", folder.resolve("a.crt").toString());
        variables.put("SERVER_SSL_CERTIFICATEPRIVATEKEY", folder.resolve("a.key").toString());
        assertThat(said("certificate")).startsWith("warning certificate server.ssl has CN=a, which is valid for");
        assertThat(said("certificate", "--server.ssl.certificate=" + folder.resolve("b.crt"))).startsWith("bad")
                .contains("the private key is not that of CN=b");
        assertThat(said("certificate", "--server.ssl.certificate=" + folder.resolve("none"))).startsWith("bad");

        now = now.minus(Duration.ofHours(2));
        assertThat(said("certificate")).startsWith("bad").contains("not valid before");
    }

    @Test
    void judgesWhatMembersKnowEachOtherBy() throws Exception {
        TestAuthority authority = new TestAuthority();
        authority.issue("CN=a").write(folder.resolve("a.crt"), folder.resolve("a.key"));
        Path ca = Files.writeString(folder.resolve("ca.crt"), authority.pem());
        variables.put("ROSTER_CLUSTER_MEMBERS", "member-1=127.0.0.1:" + freePort());
        List<String> tls = List.of("--roster.cluster.tls.certificate=" + folder.resolve("a.crt"),
                "--roster.cluster.tls.private-key=" + folder.resolve("a.key"), "--roster.cluster.tls.ca=" + ca);
        assertThat(said("certificate", tls.toArray(String[]::new)))
                .contains("roster.cluster.tls has CN=a", "roster.cluster.tls.ca has CN=Test authority");
        Files.writeString(ca, new TestAuthority().pem());
        assertThat(said("certificate", tls.toArray(String[]::new)))
                .contains("does not validate this member's certificate");

        Path token = folder.resolve("join-token");
        JoinTokenFile.write(token, JoinToken.random(new SecureRandom()));
        assertThat(said("join-token", "--roster.cluster.join-token-file=" + token)).startsWith("good");
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(said("join-token", "--roster.cluster.join-token-file=" + token)).startsWith("bad")
                .contains("chmod 600");
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
            return free.getLocalPort();
        }
    }
}
