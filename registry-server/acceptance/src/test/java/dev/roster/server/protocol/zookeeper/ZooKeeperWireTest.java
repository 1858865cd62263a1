package dev.roster.server.protocol.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.protocol.Protocol;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;

/** What today's Java client does not send. */
class ZooKeeperWireTest extends ClientFixture {

    @Test
    void answersFourLetterWordsAndTellsStrangersNoCounts() throws IOException {
        assertThat(word("ruok")).isEqualTo("imok");
        assertThat(word("isro")).isEqualTo("rw");
        assertThat(word("srvr\n")).contains("Mode: standalone\n");
        assertThat(word("mntr")).contains("zk_server_state\tstandalone\n").doesNotContain("count");
        assertThat(word("dump")).contains("not supported");
    }

    @Test
    void reportsVersionAndTrafficInZooKeepersLayout() throws IOException {
        assertThat(word("envi")).startsWith("Environment:\nzookeeper.version=3.9.0-").doesNotContain("java.");
        assertThat(word("srvr")).matches("""
                Zookeeper version: 3.9.0-roster, built on \\d\\d/\\d\\d/\\d{4} \\d\\d:\\d\\d UTC
                Latency min/avg/max: \\d+/\\d+/\\d+
                Received: [1-9]\\d*
                Sent: [1-9]\\d*
                Outstanding: \\d+
                Mode: standalone
                """);
        assertThat(word("stat")).contains(" UTC\nClients:\n\nLatency ");
        assertThat(word("mntr")).contains("zk_avg_latency\t", "zk_packets_sent\t", "zk_outstanding_requests\t");
    }

    @Test
    void callsASessionExpiredToAWrongPasswordAndLeavesItAlone() throws Exception {
        try (Socket socket = connect()) {
            assertThat(greet(socket, zk.getSessionId(), new byte[16])).isZero();
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(create("/a", CreateMode.EPHEMERAL)).isEqualTo("/a");
    }

    @Test
    void refusesUnknownRequestsAndClosesAfterALengthThatIsNotThere() throws IOException {
        try (Socket socket = connect()) {
            assertThat(greet(socket, 0, new byte[16])).isEqualTo(40_000);

            assertThat(codeOf(ask(socket, new Output().int32(1).int32(16)))).isEqualTo(-6);
            assertThat(codeOf(ask(socket, new Output().int32(2).int32(4).int32(Integer.MAX_VALUE)))).isEqualTo(-5);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    /** Greets as a client that knows no read-only servers and has seen a later zxid elsewhere. Returns the timeout. */
    private static int greet(Socket socket, long session, byte[] password) throws IOException {
        ByteBuffer welcome = ask(socket,
                new Output().int32(0).int64(1L << 60).int32(600_000).int64(session).buffer(ByteBuffer.wrap(password)));
        assertThat(welcome.remaining()).isEqualTo(36);
        return welcome.getInt(4);
    }

    private static int codeOf(ByteBuffer reply) {
        return reply.getInt(12);
    }

    private static ByteBuffer ask(Socket socket, Output message) throws IOException {
        socket.getOutputStream().write(new Output().int32(message.size()).append(message).toBytes());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    private String word(String word) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(bytes(word));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port(Protocol.ZOOKEEPER));
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }
}
