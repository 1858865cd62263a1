package dev.roster.server.audit.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.roster.server.audit.sink.SyslogReceiver.Protocol;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.security.AuditSink.AuditChange;
import dev.roster.server.security.AuditSink.Deed;
import dev.roster.server.security.Role;
import dev.roster.server.security.audit.AuditWriter;
import dev.roster.server.store.raft.MemberTls;
import dev.roster.server.trust.ClusterAuthority;
import dev.roster.server.trust.JoinToken;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** What a member tells a file and a receiver of syslog, which the test starts on this machine. */
@Timeout(60)
class AuditAppendersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();

    private final MovableClock clock = new MovableClock();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AuditWriter writer = new AuditWriter("member-1", clock, new SecureRandom());
    private final AuditAppenders outlets = new AuditAppenders(writer, Duration.ofMillis(20),
            Thread.ofPlatform().daemon().factory(),
            meters);

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        outlets.close();
    }

    private void tell(String item, String outcome) {
        outlets.add(new Deed(Callers.of(Role.EDITOR), null, "10.0.0.9", "config.publish", Map.of("item", item), outcome,
                List.of(new AuditChange("orders", "version 1", "version 2")), "r1", "editor items in shop"));
    }

    private static SyslogSender sender(Protocol protocol, int port) {
        return new SyslogSender(new SyslogReceiver(protocol, HOST, port), 13,
                () -> (SSLSocketFactory) SSLSocketFactory.getDefault());
    }

    private double unsent() {
        return meters.get("roster.audit.unsent").counter().count();
    }

    @Test
    void writesALineForEachEntry() throws IOException {
        Path file = folder.resolve("new/audit.jsonl");
        outlets.add(new AuditFile(file, 1_000_000, 3));

        tell("größe\n", "done");
        outlets.add(
                new Deed(null, "mallory", "203.0.113.5", "login", Map.of(), "unauthenticated", List.of(), null, null));
        Awaitility.await().atMost(PATIENCE).until(() -> Files.exists(file) && Files.readAllLines(file).size() == 2);

        List<String> lines = Files.readAllLines(file, StandardCharsets.US_ASCII);
        assertThat(lines.getFirst()).isEqualTo("{\"at\":\"" + clock.instant() + "\",\"member\":\"member-1\","
                + "\"caller\":\"the-editor\",\"known\":true,\"role\":\"editor\",\"address\":\"10.0.0.9\",\"requestId\":\"r1\","
                + "\"action\":\"config.publish\",\"target\":{\"item\":\"gr\\u00F6\\u00DFe\\n\"},\"outcome\":\"done\","
                + "\"changes\":[{\"what\":\"orders\",\"before\":\"version 1\",\"after\":\"version 2\"}],"
                + "\"allowedBy\":\"editor items in shop\"}");
        assertThat(JsonMapper.shared().readTree(lines.getLast()).get("caller").asString()).isEqualTo("mallory");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())))
                .isEqualTo("rwx------");
    }

    @Test
    void beginsANewFileWhenOneIsFullAndDeletesTheOldest() throws IOException {
        Path file = folder.resolve("audit.jsonl");
        Files.writeString(file, "");
        outlets.add(new AuditFile(file, 1_000, 3));

        for (int i = 1; i <= 20; i++) {
            tell("item-" + i, "done");
        }
        Awaitility.await().atMost(PATIENCE).until(() -> Files.readString(file).contains("item-20"));

        try (var files = Files.list(folder)) {
            assertThat(files.map(found -> found.getFileName().toString())).containsExactlyInAnyOrder("audit.jsonl",
                    "audit.jsonl.1", "audit.jsonl.2");
        }
        assertThat(Files.readString(folder.resolve("audit.jsonl.1"))).contains("item-18").doesNotContain("item-20");
        assertThat(folder.resolve("audit.jsonl.2")).hasSize(Files.size(folder.resolve("audit.jsonl.1")));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }

    @Test
    void goesOnWhereTheFileWasTakenAway() throws IOException {
        Path file = folder.resolve("audit.jsonl");
        outlets.add(new AuditFile(file, 1_000_000, 3));
        tell("a", "done");
        Awaitility.await().atMost(PATIENCE).until(() -> Files.exists(file) && Files.size(file) > 0);

        Files.move(file, folder.resolve("collected"));
        tell("b", "done");

        Awaitility.await().atMost(PATIENCE).until(() -> Files.exists(file) && Files.readString(file).contains("\"b\""));
    }

    @Test
    void sendsADatagramForEachEntry() throws IOException {
        try (DatagramSocket receiver = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            outlets.add(sender(Protocol.UDP, receiver.getLocalPort()));
            tell("orders", "forbidden");

            DatagramPacket packet = new DatagramPacket(new byte[65_535], 65_535);
            receiver.setSoTimeout((int) PATIENCE.toMillis());
            receiver.receive(packet);

            assertThat(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.US_ASCII))
                    .startsWith("<108>1 " + clock.instant() + " member-1 roster - config.publish - {\"at\":\"")
                    .endsWith("}");
        }
    }

    @Test
    void sendsByTcpAndGoesOnWhenTheReceiverComesBack() throws IOException {
        int port;
        try (AuditReceiver receiver = new AuditReceiver(ServerSocketFactory.getDefault(), 0)) {
            port = receiver.port();
            outlets.add(sender(Protocol.TCP, port));
            tell("first", "done");
            tell("second", "done");
            Awaitility.await().atMost(PATIENCE).until(() -> receiver.messages.size() == 2);
            assertThat(receiver.messages.getFirst()).startsWith("<109>1 ").contains("first");
        }
        for (int i = 1; i <= 100; i++) {
            tell("away-" + i, "done");
        }
        try (AuditReceiver receiver = new AuditReceiver(ServerSocketFactory.getDefault(), port)) {
            Awaitility.await().atMost(PATIENCE)
                    .until(() -> !receiver.messages.isEmpty() && receiver.messages.getLast().contains("away-100"));

            // One may have been on its way when the connection ended; syslog has no receipts.
            assertThat(receiver.messages).hasSizeBetween(99, 100);
        }
        assertThat(unsent()).isZero();
    }

    @Test
    void neverWaitsForAReceiverThatTakesNothing() throws IOException {
        try (AuditReceiver receiver = new AuditReceiver(ServerSocketFactory.getDefault(), 0).withoutReading()) {
            outlets.add(sender(Protocol.TCP, receiver.port()));

            // The buffers of the connection take some megabytes, too.
            for (int i = 0; i < 100_000 && unsent() < 1000; i++) {
                outlets.add(new Deed(Callers.of(Role.ADMIN), null, "", "thing.put", Map.of("name", "x".repeat(200) + i),
                        "done",
                        List.of(), null, null));
            }

            assertThat(unsent()).isEqualTo(1000);
            outlets.close();
            assertThat(unsent()).as("with those that waited").isGreaterThan(5000);
        }
    }

    @Test
    void tellsHowManyWereLeftOut() throws IOException {
        int port;
        try (AuditReceiver receiver = new AuditReceiver(ServerSocketFactory.getDefault(), 0)) {
            port = receiver.port();
        }
        outlets.add(sender(Protocol.TCP, port));
        for (int i = 0; i < AuditAppender.MAX_WAITING + 501; i++) {
            tell("a", "done");
        }
        // Some are no longer in the queue, since their turn came.
        double left = unsent();
        assertThat(left).isBetween(1.0, 501.0);

        try (AuditReceiver receiver = new AuditReceiver(ServerSocketFactory.getDefault(), port)) {
            Awaitility.await().atMost(PATIENCE).until(() -> receiver.messages.stream()
                    .anyMatch(message -> message.contains(" audit.unsent - ")
                            && message.contains("\"entries\":\"" + (int) left + "\"")));
        }
    }

    @Test
    void encryptsAndTrustsNobodyElse() throws Exception {
        MemberTls tls = ClusterAuthority.of(JoinToken.random(new SecureRandom())).issue("logs", HOST, Instant.now(),
                new SecureRandom());
        MemberTls other = ClusterAuthority.of(JoinToken.random(new SecureRandom())).issue("logs", HOST, Instant.now(),
                new SecureRandom());
        try (AuditReceiver receiver = new AuditReceiver(context(tls).getServerSocketFactory(), 0)) {
            SyslogReceiver address = new SyslogReceiver(Protocol.TLS, HOST, receiver.port());
            AuditLine line = new AuditLine(writer.own("a", Map.of()), "{}");

            try (SyslogSender stranger = new SyslogSender(address, 13, () -> context(other).getSocketFactory())) {
                assertThat(org.assertj.core.api.Assertions.catchException(() -> stranger.send(line)))
                        .isInstanceOf(IOException.class);
            }
            outlets.add(new SyslogSender(address, 13, () -> context(tls).getSocketFactory()));
            tell("orders", "done");

            Awaitility.await().atMost(PATIENCE).until(() -> receiver.messages.size() == 1);
            assertThat(receiver.messages.getFirst()).contains("orders");
        }
    }

    private static SSLContext context(MemberTls tls) {
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(tls.identity(), tls.password().toCharArray());
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(tls.trusted());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void readsReceivers() {
        assertThat(SyslogReceiver.valueOf("tls://logs.example.org")).hasToString("tls://logs.example.org:6514");
        assertThat(SyslogReceiver.valueOf("udp://[2001:db8::1]:5514"))
                .isEqualTo(new SyslogReceiver(Protocol.UDP, "2001:db8::1", 5514));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "logs:514", "http://logs:514", "tcp://logs:0", "tcp://logs:65536", "tcp://lo gs:1",
            "tcp://"})
    void refusesWhatIsNoReceiver(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> SyslogReceiver.valueOf(text))
                .withMessageContaining("tls://logs.example.org:6514");
    }
}
