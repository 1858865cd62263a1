package dev.roster.server.protocol.port;

import static dev.roster.server.protocol.port.PortFixture.ECHO;
import static dev.roster.server.protocol.port.PortFixture.HELD;
import static dev.roster.server.protocol.port.PortFixture.MIB;
import static dev.roster.server.protocol.port.PortFixture.PUSH;
import static dev.roster.server.protocol.port.PortFixture.answer;
import static dev.roster.server.protocol.port.PortFixture.await;
import static dev.roster.server.protocol.port.PortFixture.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GrpcPortTest {

    @AutoClose
    private final PortFixture port = new PortFixture(null);
    private final ManagedChannel channel = port.channel();

    @Test
    void answersUpToTheLimitAndGivesBackWhatItHeld() throws Exception {
        for (int bytes : List.of(0, 1, 100_000, Ports.MAX_MESSAGE_BYTES)) {
            assertThat(call(channel, ECHO, bytes).get()).hasSize(bytes);
        }

        assertThat(status(call(channel, ECHO, Ports.MAX_MESSAGE_BYTES + 1)).getCode())
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        port.awaitNothingHeld();
    }

    @Test
    void waitsForTheWholePreface() throws Exception {
        Socket socket = port.send("PRI * HT");
        call(channel, ECHO, 1).get();

        socket.getOutputStream().write("TP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

        assertThat(socket.getInputStream().readNBytes(4)[3]).as("a frame of settings").isEqualTo((byte) 4);
    }

    @Test
    void refusesLargeRequestsBeyondItsMemoryAndServesOthers() throws Exception {
        List<Future<byte[]>> calls = Stream.generate(() -> call(channel, HELD, MIB)).limit(24).toList();

        await("each is taken or refused",
                () -> port.calls.size() + calls.stream().filter(Future::isDone).count() == 24);

        assertThat(calls).filteredOn(Future::isDone).hasSizeGreaterThanOrEqualTo(16)
                .allSatisfy(call -> assertThat(status(call).getDescription()).endsWith("nothing was done"));
        assertThat(call(port.channel(), ECHO, 1).get()).hasSize(1);
        port.calls.forEach(call -> answer(call, new byte[0]));
        port.awaitNothingHeld();
    }

    @Test
    void dropsLargeAnswersBeyondItsMemoryAndSaysSo() throws Exception {
        List<Reader> readers = Stream.generate(() -> new Reader(HELD)).limit(24).toList();
        readers.forEach(reader -> {
            reader.call.sendMessage(new byte[0]);
            reader.call.halfClose();
        });
        await("all have come", () -> port.calls.size() == 24);

        port.calls.forEach(call -> answer(call, new byte[MIB]));
        readers.forEach(reader -> reader.call.request(2));

        assertThat(readers).extracting(reader -> reader.closed.get().getCode()).containsOnly(Status.Code.OK,
                Status.Code.RESOURCE_EXHAUSTED);
        port.awaitNothingHeld();
    }

    @Test
    void letsStreamsWaitForMemoryAndWakesThem() throws Exception {
        port.connections.count(PortFixture.MAX_BYTES / 4 * 3);
        List<Reader> readers = Stream.generate(() -> new Reader(PUSH)).limit(24).toList();
        readers.forEach(reader -> reader.call.request(1));
        await("all have begun", () -> port.memory() > PortFixture.MAX_BYTES * 0.75 + 24 * 1536);
        call(channel, ECHO, 1).get();
        assertThat(readers).noneMatch(reader -> reader.message.isDone());

        port.connections.count(-PortFixture.MAX_BYTES / 4 * 3);

        assertThat(readers).allSatisfy(reader -> assertThat(reader.message.get()).hasSize(MIB));
        assertThat(port.dropped("memory")).isZero();
    }

    @Test
    void letsNoUrgentStreamWaitForWhatOthersHold() throws Exception {
        port.connections.count(PortFixture.MAX_BYTES / 4 * 3);
        Reader reader = new Reader(PortFixture.URGENT);

        reader.call.request(1);

        assertThat(reader.message.get()).isNotEmpty();
    }

    @Test
    void cutsAClientThatNeverReadsWhenTheShortageLasts() throws Exception {
        ManagedChannel other = port.channel();
        Future<byte[]> innocent = call(other, HELD, 1);
        var waiting = port.calls.take();
        Reader first = Stream.generate(() -> new Reader(PUSH)).limit(24).toList().getFirst();

        await("it is cut", () -> {
            port.connections.relieve();
            return port.dropped("memory") > 0;
        });

        first.call.request(1);
        assertThat(first.closed.get().isOk()).isFalse();
        answer(waiting, new byte[1]);
        assertThat(innocent.get()).hasSize(1);
    }

    @Test
    void countsWhatNoCallHasAskedFor() throws Exception {
        Reader reader = new Reader(PUSH);
        reader.call.request(1);
        reader.message.get();
        await("the answer has gone", () -> port.memory() < 10_000);

        reader.call.sendMessage(new byte[500_000]);

        await("the request is counted", () -> port.memory() > 500_000);
        reader.call.cancel("enough", null);
        port.awaitNothingHeld();
    }

    @Test
    void answersWhatWasBegunBeforeAStopAndOpensAgain() throws Exception {
        Future<byte[]> begun = call(channel, HELD, 1);
        var waiting = port.calls.take();

        port.ports.stop();
        await("the client is told", () -> channel.getState(false) != ConnectivityState.READY);
        answer(waiting, new byte[7]);
        port.ports.awaitStop(PortFixture.PATIENCE);

        assertThat(begun.get()).hasSize(7);
        port.open();
        assertThat(call(port.channel(), ECHO, 1).get()).hasSize(1);
    }

    @Test
    void cutsWhatOutlastsAStop() throws Exception {
        Future<byte[]> begun = call(channel, HELD, 1);
        port.calls.take();

        port.ports.stop();
        port.ports.awaitStop(Duration.ZERO);

        assertThat(status(begun).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    private static Status status(Future<?> call) throws InterruptedException {
        try {
            call.get();
            return Status.OK;
        } catch (ExecutionException e) {
            return Status.fromThrowable(e);
        }
    }

    /** A call that reads only when the test says so. */
    private final class Reader extends ClientCall.Listener<byte[]> {

        final ClientCall<byte[], byte[]> call;
        final CompletableFuture<byte[]> message = new CompletableFuture<>();
        final CompletableFuture<Status> closed = new CompletableFuture<>();

        Reader(MethodDescriptor<byte[], byte[]> method) {
            call = channel.newCall(method, CallOptions.DEFAULT);
            call.start(this, new Metadata());
        }

        @Override
        public void onMessage(byte[] bytes) {
            message.complete(bytes);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            closed.complete(status);
        }
    }
}
