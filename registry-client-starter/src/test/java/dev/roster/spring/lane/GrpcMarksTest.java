package dev.roster.spring.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.spring.testing.TextCalls;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Server and channel share one thread, on which a mark that stays would show. */
class GrpcMarksTest {
    private static final MethodDescriptor<String, String> CHAT = TextCalls.method("test.Stock/Chat",
            MethodDescriptor.MethodType.BIDI_STREAMING);

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private Server server;
    private ManagedChannel channel;

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
        thread.shutdown();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | baggage | tenant=7,roster-lane=blue | blue tenant=7 null
            true  | baggage | tenant=7,roster-lane=blue | null tenant=7 null
            true  | x-lane  | blue                      | blue null null
            false | baggage | roster-lane=no!name       | null null null
            false | baggage | tenant=7                  | null tenant=7 null
            """)
    void theMarkMovesFromTheMetadataToTheThread(boolean edge, String header, String value, String seen)
            throws IOException {
        start(edge);

        assertThat(TextCalls.call(channel, CHAT, "", header, value)).isEqualTo(seen);
        assertThat(TextCalls.call(channel, CHAT, "")).isEqualTo("null null null");
    }

    @Test
    void everyCallbackOfAStreamRunsInItsLaneOnBothSides() throws Exception {
        start(false);
        List<String> responses = new CopyOnWriteArrayList<>();
        CompletableFuture<String> closed = new CompletableFuture<>();
        Metadata headers = new Metadata();
        GrpcMarks.mark(headers, "blue");

        ClientCall<String, String> call = channel.newCall(CHAT, CallOptions.DEFAULT);
        call.start(GrpcMarks.inLane(new ClientCall.Listener<>() {
            @Override
            public void onMessage(String response) {
                responses.add(response + " in " + Lane.current());
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                closed.complete(status.getCode() + " in " + Lane.current());
            }
        }, "green"), headers);
        call.request(2);
        call.sendMessage("");
        assertThat(TextCalls.call(channel, CHAT, "")).isEqualTo("null null null");
        call.sendMessage("");
        call.halfClose();

        assertThat(closed.get(60, TimeUnit.SECONDS)).isEqualTo("OK in green");
        assertThat(responses).containsExactly("blue null null in green", "blue null null in green");
        assertThat(thread.submit(Lane::current).get()).isNull();
    }

    /** The server responds to each message with its lane, and with the two headers as the application gets them. */
    private void start(boolean edge) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0)).executor(thread)
                .intercept(new GrpcMarks(new IncomingMarks(edge, "X-Lane")))
                .addService(ServerServiceDefinition.builder("test.Stock").addMethod(CHAT, (call, headers) -> {
                    call.sendHeaders(new Metadata());
                    call.request(2);
                    return new ServerCall.Listener<String>() {
                        @Override
                        public void onMessage(String message) {
                            call.sendMessage(Lane.current() + " " + headers.get(TextCalls.key("baggage")) + " "
                                    + headers.get(TextCalls.key("x-lane")));
                        }

                        @Override
                        public void onHalfClose() {
                            call.close(Status.OK, new Metadata());
                        }
                    };
                }).build()).build().start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().executor(thread).build();
    }
}
