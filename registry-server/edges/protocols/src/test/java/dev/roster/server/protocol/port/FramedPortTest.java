package dev.roster.server.protocol.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.protocol.Protocol;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FramedPortTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int PATIENCE_MILLIS = (int) PortFixture.PATIENCE.toMillis();

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Ports ports = new Ports(new Connections(4, PortFixture.MAX_BYTES, meters), null, 1,
            Thread.ofPlatform().daemon().factory());
    private final CompletableFuture<String> released = new CompletableFuture<>();
    private final AtomicInteger begun = new AtomicInteger();

    @AfterEach
    void close() {
        ports.close();
    }

    @Test
    void joinsPiecesAndAnswersAClientThatHasEndedItsOutput() throws IOException {
        open(0, Duration.ofHours(1));
        try (Socket socket = connect()) {
            for (byte piece : framed("one")) {
                socket.getOutputStream().write(piece);
            }
            send(socket, "two", 1);
            socket.shutdownOutput();

            assertThat(List.of(read(socket), read(socket))).containsExactly("one", "two");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void worksOnFewMessagesAtOnceAndGivesTheirMemoryBack() throws IOException {
        open(0, Duration.ofHours(1));
        try (Socket socket = connect(); Socket other = connect()) {
            send(socket, "held", 100);
            PortFixture.await("some are begun", () -> begun.get() >= Frames.USUAL_WINDOW);
            send(other, "other", 1);
            assertThat(read(other)).isEqualTo("other");
            assertThat(begun).hasValue(Frames.USUAL_WINDOW + 1);
            assertThat(memory()).isPositive();

            released.complete("late");
            for (int i = 0; i < 100; i++) {
                assertThat(read(socket)).isEqualTo("late");
            }
            PortFixture.await("all memory is given back", () -> memory() == 0);
        }
    }

    @Test
    void waitsForAClientThatReadsLate() throws IOException {
        open(0, Duration.ofHours(1));
        try (Socket socket = connect()) {
            send(socket, "large", 40);
            PortFixture.await("an answer waits", () -> memory() >= PortFixture.MIB);

            for (int i = 0; i < 40; i++) {
                assertThat(memory()).isLessThan(3.0 * PortFixture.MIB);
                assertThat(read(socket)).hasSize(PortFixture.MIB);
            }
        }
    }

    @Test
    void readsOnBehindABacklogForAHandlerThatPacesItsAnswers() throws IOException {
        open(0, new Frames(4, 10, Duration.ofHours(1), client -> new Frames.Handler() {
            @Override
            public boolean pacesItsAnswers() {
                return true;
            }

            @Override
            public CompletableFuture<?> handle(byte[] message) {
                while (client.isWritable()) {
                    client.send(new byte[PortFixture.MIB]);
                }
                return CompletableFuture.completedFuture(begun.incrementAndGet());
            }
        }, null));
        try (Socket socket = connect()) {
            send(socket, "ping", 100);

            PortFixture.await("all are read", () -> begun.get() == 100);
            assertThat(memory()).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"failing", "longer than a message may be"})
    void closesAfterAMessageThatCannotBeAnswered(String message) throws IOException {
        open(0, Duration.ofHours(1));
        try (Socket socket = connect()) {
            send(socket, message, 1);

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            assertThat(memory()).isZero();
        }
    }

    @Test
    void closesASilentConnection() throws IOException {
        open(0, Duration.ofMillis(20));
        try (Socket socket = connect()) {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void closesAConnectionBeyondTheShareOfItsAddress() throws IOException {
        open(0, Duration.ofHours(1));
        try (Socket _ = connect(); Socket _ = connect(); Socket third = connect()) {
            assertThat(third.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void answersWhatWasBegunBeforeAStop() throws IOException {
        open(0, Duration.ofHours(1));
        try (Socket socket = connect()) {
            send(socket, "held", 1);
            PortFixture.await("it is begun", () -> begun.get() == 1);

            ports.stop();
            released.complete("late");

            assertThat(read(socket)).isEqualTo("late");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void goesOnAfterADatagramThatFails() throws IOException {
        open(0, Duration.ofHours(1));
        try (DatagramSocket socket = new DatagramSocket(0, LOOPBACK)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            for (String text : List.of("failing", "next")) {
                socket.send(new DatagramPacket(text.getBytes(StandardCharsets.UTF_8), text.length(), LOOPBACK, port()));
            }
            DatagramPacket answer = new DatagramPacket(new byte[4], 4);
            socket.receive(answer);

            assertThat(answer.getData()).asString(StandardCharsets.UTF_8).isEqualTo("next");
        }
    }

    @Test
    void failsIfThePortIsTakenForUdp() throws IOException {
        try (DatagramSocket other = new DatagramSocket(0, LOOPBACK)) {
            assertThatThrownBy(() -> open(other.getLocalPort(), Duration.ofHours(1))).isInstanceOf(IOException.class);
        }
    }

    private void open(int port, Duration idle) throws IOException {
        open(port, new Frames(4, 10, idle, client -> message -> answer(message).thenAccept(client::send),
                (_, message, reply) -> answer(message).thenAccept(reply)));
    }

    private void open(int port, Frames frames) throws IOException {
        ports.open(Protocol.DNS,
                new Ports.Address(new InetSocketAddress(LOOPBACK, port), URI.create("dns://127.0.0.1:0")),
                List.of(new Routes(Protocol.DNS, frames)));
    }

    private CompletableFuture<byte[]> answer(byte[] message) {
        begun.incrementAndGet();
        return switch (new String(message, StandardCharsets.UTF_8)) {
            case "held" -> released.thenApply(text -> text.getBytes(StandardCharsets.UTF_8));
            case "large" -> CompletableFuture.completedFuture(new byte[PortFixture.MIB]);
            case "failing" -> throw new IllegalStateException("as the test wants");
            default -> CompletableFuture.completedFuture(message);
        };
    }

    private int port() {
        return ports.url(Protocol.DNS).orElseThrow().getPort();
    }

    private double memory() {
        return meters.get("roster.protocol.memory").gauge().value();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(LOOPBACK, port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static byte[] framed(String text) {
        return ByteBuffer.allocate(4 + text.length()).putInt(text.length()).put(text.getBytes(StandardCharsets.UTF_8))
                .array();
    }

    private static void send(Socket socket, String text, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            socket.getOutputStream().write(framed(text));
        }
    }

    private static String read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }
}
