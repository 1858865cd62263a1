package dev.roster.server.protocol.etcd.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.roster.etcd.DeleteRangeRequest;
import dev.roster.etcd.DeleteRangeResponse;
import dev.roster.etcd.PutRequest;
import dev.roster.etcd.PutResponse;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RangeResponse;
import dev.roster.etcd.RequestOp;
import dev.roster.etcd.TxnRequest;
import dev.roster.etcd.TxnResponse;
import dev.roster.server.ServerTest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Ranges of more than 32 MiB, by gRPC and through the gateway. */
@Timeout(120)
class LargeRangeTest extends ServerTest {
    private static final int KEYS = 23;
    private static final int VALUE_BYTES = 1_500_000;
    private static final ByteString FROM = ByteString.copyFromUtf8("v3-large/");
    private static final ByteString END = ByteString.copyFromUtf8("v3-large0");
    private static final RangeRequest ALL = RangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build();

    @AutoClose("shutdownNow")
    private ManagedChannel channel;

    @Autowired
    private MeterRegistry meters;

    @BeforeEach
    void connect() {
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", etcdPort(), InsecureChannelCredentials.create())
                .maxInboundMessageSize(Integer.MAX_VALUE).build();
    }

    @AfterEach
    void deleteKeys() {
        call("DeleteRange", DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build(),
                DeleteRangeResponse.parser()).join();
    }

    @Test
    void cutsARangeWithALimitAndServesConcurrentOnesWithout() {
        IntStream.range(0, KEYS).forEach(i -> put(i, VALUE_BYTES).join());

        List<CompletableFuture<Integer>> whole = Stream.generate(() -> range(ALL).thenApply(RangeResponse::getKvsCount))
                .limit(4).toList();
        RangeResponse page = range(ALL.toBuilder().setLimit(500).build()).join();

        assertThat(page.getKvsCount()).isEqualTo(KEYS - 1);
        assertThat(page.getMore()).isTrue();
        assertThat(page.getCount()).isEqualTo(KEYS);
        assertThat(whole).extracting(CompletableFuture::join).containsOnly(KEYS);
    }

    @Test
    void sendsEachLargeResponseToItsOwnCall() {
        IntStream.range(0, KEYS).forEach(i -> put(i, 150_000).join());

        List<CompletableFuture<RangeResponse>> responses = IntStream.range(0, KEYS)
                .mapToObj(i -> range(RangeRequest.newBuilder().setKey(key(i)).build())).toList();
        JsonNode gateway = read(
                send(withToken(
                        json(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcdPort() + "/v3/kv/range")),
                                "POST", new String(JsonResponses.whole(ALL), StandardCharsets.UTF_8)),
                        adminToken())),
                JsonNode.class);

        for (int i = 0; i < KEYS; i++) {
            assertThat(responses.get(i).join().getKvs(0).getValue().toByteArray()).isEqualTo(value(i, 150_000));
            assertThat(gateway.at("/kvs/" + i + "/value").binaryValue()).isEqualTo(value(i, 150_000));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1_600_000, 2_200_000})
    void countsARequestThatIsTooLarge(int bytes) {
        Counter rejected = meters.counter("roster.protocol.rejected", "limit", "request-size");
        double before = rejected.count();

        assertThatThrownBy(put(0, bytes)::join).hasCauseInstanceOf(StatusException.class);

        Awaitility.await("gRPC reports its own limit after the response").atMost(PATIENCE)
                .until(() -> rejected.count() == before + 1);
    }

    @Test
    void countsAResponseThatIsTooLarge() {
        Counter rejected = meters.counter("roster.protocol.rejected", "limit", "response-size");
        double before = rejected.count();
        put(0, 300_000).join();
        TxnRequest repeated = TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(128, RequestOp.newBuilder().setRequestRange(ALL).build())).build();

        assertThatThrownBy(call("Txn", repeated, TxnResponse.parser())::join)
                .hasMessageContaining("RESOURCE_EXHAUSTED");

        assertThat(rejected.count()).isEqualTo(before + 1);
    }

    private CompletableFuture<PutResponse> put(int number, int bytes) {
        return call("Put",
                PutRequest.newBuilder().setKey(key(number)).setValue(ByteString.copyFrom(value(number, bytes))).build(),
                PutResponse.parser());
    }

    private CompletableFuture<RangeResponse> range(RangeRequest request) {
        return call("Range", request, RangeResponse.parser());
    }

    private static ByteString key(int number) {
        return FROM.concat(ByteString.copyFromUtf8("%02d".formatted(number)));
    }

    private static byte[] value(int number, int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }

    private <A extends Message> CompletableFuture<A> call(String method, Message request, Parser<A> parser) {
        ClientCall<Message, A> call = channel.newCall(MethodDescriptor
                .<Message, A>newBuilder(new Messages<>(request.getParserForType()), new Messages<>(parser))
                .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName("etcdserverpb.KV/" + method).build(),
                CallOptions.DEFAULT);
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), adminToken());
        CompletableFuture<A> response = new CompletableFuture<>();
        call.start(new ClientCall.Listener<>() {
            private A received;

            @Override
            public void onMessage(A message) {
                received = message;
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                var _ = status.isOk()
                        ? response.complete(received)
                        : response.completeExceptionally(status.asException());
            }
        }, headers);
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
        return response;
    }

    private record Messages<M extends Message>(Parser<? extends M> parser) implements MethodDescriptor.Marshaller<M> {
        @Override
        public InputStream stream(M message) {
            return message.toByteString().newInput();
        }

        @Override
        public M parse(InputStream stream) {
            try {
                return parser.parseFrom(stream);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
