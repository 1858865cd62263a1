package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Protocol;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A port on loopback with little memory. It echoes by gRPC and at {@code /echo}, and leaves other calls to the test. */
final class PortFixture implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(30);
    static final int MIB = 1024 * 1024;
    static final int MAX_BYTES = 16 * MIB;
    static final int MAX_CONNECTIONS = 8;

    static final MethodDescriptor<byte[], byte[]> ECHO = method("Echo", MethodType.UNARY);
    static final MethodDescriptor<byte[], byte[]> HELD = method("Held", MethodType.UNARY);

    /** Reads nothing, and sends one mebibyte as soon as it is ready. */
    static final MethodDescriptor<byte[], byte[]> PUSH = method("Push", MethodType.BIDI_STREAMING);
    static final MethodDescriptor<byte[], byte[]> URGENT = method("Urgent", MethodType.BIDI_STREAMING);

    final MeterRegistry meters = new SimpleMeterRegistry();
    final Connections connections = new Connections(MAX_CONNECTIONS, MAX_BYTES, meters);
    final BlockingQueue<StreamObserver<byte[]>> calls = new LinkedBlockingQueue<>();
    final Ports ports;

    private final BlockingQueue<HttpExchange> exchanges = new LinkedBlockingQueue<>();
    private final List<Closeable> clients = new ArrayList<>();

    PortFixture(@Nullable Supplier<SSLEngine> tls) {
        ports = new Ports(connections, tls, 1, Thread.ofPlatform().daemon().factory());
        open();
    }

    void open() {
        ServerServiceDefinition service = ServerServiceDefinition.builder("test")
                .addMethod(ECHO, ServerCalls.asyncUnaryCall((request, call) -> answer(call, request)))
                .addMethod(HELD, ServerCalls.asyncUnaryCall((_, call) -> calls.add(call)))
                .addMethod(PUSH, (call, _) -> push(call)).addMethod(URGENT, (call, _) -> {
                    Connection.markUrgent(call);
                    return push(call);
                }).build();
        Map<String, HttpHandler> http = Map.of("/echo", exchange -> exchange.respond(200, Map.of(), exchange.body()),
                "/echo/held", exchanges::add, "/held", exchanges::add, "/failing", _ -> {
                    throw new IllegalStateException("as the test wants");
                });
        try {
            ports.open(Protocol.ETCD,
                    new Ports.Address(new InetSocketAddress("127.0.0.1", 0), URI.create("http://roster.example:0")),
                    List.of(new Routes(Protocol.ETCD, List.of(service), http)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int port() {
        return ports.url(Protocol.ETCD).orElseThrow().getPort();
    }

    ManagedChannel channel() {
        return channel(InsecureChannelCredentials.create());
    }

    ManagedChannel channel(ChannelCredentials credentials) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(new InetSocketAddress("127.0.0.1", port()), credentials)
                .flowControlWindow(64 * 1024).disableRetry().directExecutor().build();
        clients.add(channel::shutdownNow);
        return channel;
    }

    static Future<byte[]> call(ManagedChannel channel, MethodDescriptor<byte[], byte[]> method, int bytes) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(channel.newCall(method, CallOptions.DEFAULT), new byte[bytes],
                new StreamObserver<>() {
                    private byte[] received;

                    @Override
                    public void onNext(byte[] value) {
                        received = value;
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        answer.complete(received);
                    }
                });
        return answer;
    }

    static void answer(StreamObserver<byte[]> call, byte[] answer) {
        call.onNext(answer);
        call.onCompleted();
    }

    /** Connects and sends a text, whose lines get the ends of HTTP. */
    Socket send(String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", port());
        clients.add(socket);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.getOutputStream().write(text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    /** Returns the next request for {@code /held}. */
    HttpExchange held() throws InterruptedException {
        return exchanges.take();
    }

    double dropped(String limit) {
        return meters.get("roster.protocol.dropped").tag("limit", limit).counter().count();
    }

    double memory() {
        return meters.get("roster.protocol.memory").gauge().value();
    }

    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).dontCatchUncaughtExceptions().pollInterval(Duration.ofMillis(5)).atMost(PATIENCE)
                .until(condition);
    }

    void awaitNothingHeld() {
        await("all memory is given back", () -> memory() == 0);
    }

    @Override
    public void close() throws IOException {
        for (Closeable client : clients) {
            client.close();
        }
        ports.close();
    }

    private static ServerCall.Listener<byte[]> push(ServerCall<byte[], byte[]> call) {
        return new ServerCall.Listener<>() {
            private boolean sent;

            @Override
            public void onReady() {
                if (!sent && call.isReady()) {
                    sent = true;
                    call.sendHeaders(new Metadata());
                    call.sendMessage(new byte[MIB]);
                }
            }
        };
    }

    private static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
        MethodDescriptor.Marshaller<byte[]> bytes = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(byte[] value) {
                return new ByteArrayInputStream(value);
            }

            @Override
            public byte[] parse(InputStream stream) {
                try {
                    return stream.readAllBytes();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        return MethodDescriptor.newBuilder(bytes, bytes).setFullMethodName("test/" + name).setType(type).build();
    }
}
