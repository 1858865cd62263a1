package dev.roster.server.protocol.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Speaks Nacos' gRPC to a server on loopback, one message at a time. Its JSON may have single quotes. */
public final class WireClient implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 60;

    private final ManagedChannel channel;
    private final String token;
    private final ClientCall<byte[], byte[]> stream;
    private final Received pushes = new Received();

    /** Connects to the port beside that of HTTP. */
    public WireClient(int httpPort, String token) {
        this.channel = Grpc
                .newChannelBuilderForAddress("127.0.0.1", httpPort + 1000, InsecureChannelCredentials.create()).build();
        this.token = token;
        this.stream = channel.newCall(GrpcServices.STREAM, CallOptions.DEFAULT);
    }

    /** Opens its stream. */
    public WireClient setUp() throws InterruptedException {
        start(stream, pushes, payload("ConnectionSetupRequest", "{'abilityTable': {}}"));
        assertThat(pushes.next().has("abilityTable")).isTrue();
        return this;
    }

    /** Makes a request, and returns the body of its response. */
    public JsonNode call(String type, String json) throws InterruptedException {
        Received response = new Received();
        ClientCall<byte[], byte[]> call = channel.newCall(GrpcServices.REQUEST, CallOptions.DEFAULT);
        start(call, response, payload(type, json));
        call.halfClose();
        return response.next();
    }

    /** Acknowledges pushes until one is as expected, and returns that. */
    public JsonNode awaitPush(Predicate<JsonNode> expected) throws InterruptedException {
        while (true) {
            JsonNode push = pushes.next();
            assertThat(push.size()).as("fields of a push; the server asks an idle client with only one")
                    .isGreaterThan(1);
            stream.sendMessage(payload("Response", "{'resultCode': 200, 'requestId': " + push.path("requestId") + "}"));
            if (expected.test(push)) {
                return push;
            }
        }
    }

    /** Waits until the server ends its stream. */
    public void awaitEnd() {
        assertThat(pushes.end).succeedsWithin(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Goes without a farewell. */
    public void vanish() {
        channel.shutdownNow();
    }

    @Override
    public void close() {
        vanish();
    }

    private static void start(ClientCall<byte[], byte[]> call, Received received, byte[] first) {
        call.start(received, new Metadata());
        call.request(Integer.MAX_VALUE);
        call.sendMessage(first);
    }

    private byte[] payload(String type, String json) {
        ByteString header = Payload.field(7, text(1, "accessToken").concat(text(2, token)));
        return Payload.field(2, text(3, type).concat(header)).concat(Payload.field(3, text(2, json.replace('\'', '"'))))
                .toByteArray();
    }

    private static ByteString text(int number, String value) {
        return Payload.field(number, ByteString.copyFromUtf8(value));
    }

    private static final class Received extends ClientCall.Listener<byte[]> {
        private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        @Override
        public void onMessage(byte[] message) {
            messages.add(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }

        JsonNode next() throws InterruptedException {
            byte[] message = Objects.requireNonNull(messages.poll(PATIENCE_SECONDS, TimeUnit.SECONDS),
                    "no message came");
            return Json.read("body", Payload.read(message).body().toByteArray());
        }
    }
}
