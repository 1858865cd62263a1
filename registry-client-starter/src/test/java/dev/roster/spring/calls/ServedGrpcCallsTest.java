package dev.roster.spring.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.testing.TextCalls;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServedGrpcCallsTest {
    private static final MethodDescriptor<String, String> HEALTH = TextCalls.method("grpc.health.v1.Health/Check",
            MethodDescriptor.MethodType.UNARY);
    private static final MethodDescriptor<String, String> WATCH = TextCalls.method("test.Prices/Watch",
            MethodDescriptor.MethodType.SERVER_STREAMING);

    private final AtomicLong nanos = new AtomicLong();
    private final ServedCounter counter = new ServedCounter(path -> false, nanos::get);
    private final CompletableFuture<StreamObserver<String>> watcher = new CompletableFuture<>();
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws Exception {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(TextCalls.service(HEALTH, request -> "SERVING"))
                .addService(TextCalls.service(TextCalls.GET, request -> switch (request) {
                    case "missing" -> throw Status.NOT_FOUND.asRuntimeException();
                    case "bug" -> throw new IllegalStateException("expected by the test");
                    default -> "found";
                })).addService(ServerServiceDefinition.builder("test.Prices")
                        .addMethod(WATCH, ServerCalls.asyncServerStreamingCall((request, responses) -> {
                            responses.onNext("first");
                            watcher.complete(responses);
                        })).build());
        new ServedGrpcCalls<NettyServerBuilder>(counter).customize(builder);
        server = builder.build().start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void countsByStatusButNeitherProbesNorUnknownMethods() throws InterruptedException {
        assertThat(TextCalls.call(channel, HEALTH, "")).isEqualTo("SERVING");
        assertThat(TextCalls.call(channel, TextCalls.method("test.Other/Get", MethodDescriptor.MethodType.UNARY), ""))
                .startsWith("UNIMPLEMENTED");
        for (String request : List.of("", "missing", "bug")) {
            TextCalls.call(channel, TextCalls.GET, request);
        }
        server.shutdown().awaitTermination();

        assertThat(counter.drain()).extracting(ServedCounter.Counts::errors, ServedCounter.Counts::clientErrors,
                ServedCounter.Counts::latencies).containsExactly(1, 1, List.of(3));
    }

    @Test
    void aLongStreamIsNeitherSlowNorATimeout() {
        TextCalls.call(channel, TextCalls.GET, "");
        await().atMost(Duration.ofSeconds(60)).until(() -> !counter.drain().isEmpty());
        nanos.addAndGet(ServedCounter.WARM_UP.toNanos());
        Iterator<String> prices = ClientCalls.blockingServerStreamingCall(channel, WATCH, CallOptions.DEFAULT, "");
        assertThat(prices.next()).isEqualTo("first");

        nanos.addAndGet(ServedCounter.OVERDUE.toNanos());
        assertThat(counter.drain().isEmpty()).isTrue();

        watcher.join().onError(Status.INTERNAL.asException());
        assertThat(await().atMost(Duration.ofSeconds(60)).until(counter::drain, counts -> !counts.isEmpty()))
                .isEqualTo(new ServedCounter.Counts(1, 0, 0, 1, List.of(1)));
    }
}
