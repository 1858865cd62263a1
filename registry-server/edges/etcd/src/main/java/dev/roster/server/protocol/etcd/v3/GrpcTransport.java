package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.etcd.HeaderResponse;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.port.Connection;
import dev.roster.server.protocol.port.GrpcChunks;
import dev.roster.server.security.Credentials;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries a call by gRPC. The server has a direct executor, so it calls on the thread of the connection. */
final class GrpcTransport implements Transport {
    private static final Metadata.Key<String> TOKEN = header("token");
    private static final Metadata.Key<String> AUTHORIZATION = header("authorization");
    private static final Metadata.Key<String> HAS_LEADER = header("hasleader");
    private static final String BEARER = "Bearer ";

    /** Writes messages of any class; the prototype matters for reading only. */
    private static final Marshaller<Message> RESPONSES = ProtoUtils
            .<Message>marshaller(HeaderResponse.getDefaultInstance());

    /** Leaves parsing to the call: what a marshaller throws is logged, and reported to the client as UNKNOWN. */
    private static final Marshaller<byte[]> REQUESTS = new Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream
                        .readNBytes(stream instanceof KnownLength ? stream.available() : RequestLimits.MAX_BYTES + 1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private final ServerCall<byte[], Message> call;
    private final Peer peer;
    private final @Nullable Credentials credentials;
    private final boolean requiresLeader;
    private boolean begun;
    private @Nullable GrpcChunks chunks;

    private GrpcTransport(ServerCall<byte[], Message> call, Metadata metadata) {
        this.call = call;
        this.peer = Connection.of(call);
        this.credentials = credentialsOf(metadata);
        this.requiresLeader = "true".equals(metadata.get(HAS_LEADER));
    }

    /** Returns the method that serves a call. */
    static <Q extends Message> ServerMethodDefinition<byte[], Message> method(RunningCall.Context context,
            Call<Q> definition) {
        // GrpcChunks needs a streaming method. On the wire, a stream of one response is a unary response.
        MethodType type = definition instanceof Call.Streaming
                ? MethodType.BIDI_STREAMING
                : MethodType.SERVER_STREAMING;
        return ServerMethodDefinition.create(MethodDescriptor.newBuilder(REQUESTS, RESPONSES).setType(type)
                .setFullMethodName(definition.signature().name()).build(), (call, metadata) -> {
                    RunningCall<Q> running = RunningCall.of(context, definition, new GrpcTransport(call, metadata));
                    running.start();
                    return new Listener<>(running, definition.signature().prototype());
                });
    }

    @Override
    public Peer peer() {
        return peer;
    }

    @Override
    public @Nullable Credentials credentials() {
        return credentials;
    }

    @Override
    public boolean requiresLeader() {
        return requiresLeader;
    }

    @Override
    public void request() {
        call.request(1);
    }

    @Override
    public boolean isReady() {
        return chunks == null ? call.isReady() : chunks.isReady();
    }

    @Override
    public void markUrgent() {
        Connection.markUrgent(call);
    }

    @Override
    public void send(Message response) {
        if (!begun) {
            begun = true;
            call.sendHeaders(new Metadata());
        }
        call.sendMessage(response);
    }

    @Override
    public ChunkEncoder beginChunks(Message response) {
        chunks = new GrpcChunks(call, response.getSerializedSize());
        return new ChunkEncoder.Binary(response);
    }

    @Override
    public void write(ByteBuffer chunk) {
        Objects.requireNonNull(chunks).write(chunk);
    }

    @Override
    public void close(Status status) {
        call.close(status, new Metadata());
    }

    private static @Nullable Credentials credentialsOf(Metadata metadata) {
        String token = metadata.get(TOKEN);
        if (token == null) {
            token = metadata.get(AUTHORIZATION);
        }
        if (token == null || token.isEmpty()) {
            return null;
        }
        return new Credentials.Bearer(token.startsWith(BEARER) ? token.substring(BEARER.length()) : token);
    }

    private static Metadata.Key<String> header(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    private static final class Listener<Q extends Message> extends ServerCall.Listener<byte[]> {
        private final RunningCall<Q> running;
        private final Q prototype;

        Listener(RunningCall<Q> running, Q prototype) {
            this.running = running;
            this.prototype = prototype;
        }

        @Override
        public void onMessage(byte[] bytes) {
            running.run(() -> running.onRequest(BinaryMessages.read(bytes, prototype)));
        }

        @Override
        public void onHalfClose() {
            running.run(running::onLastRequest);
        }

        @Override
        public void onReady() {
            running.run(running::onReady);
        }

        @Override
        public void onCancel() {
            // Deferred: a step of the call itself may have closed the connection.
            running.execute(running::cancel);
        }

        @Override
        public void onComplete() {
            // gRPC may have ended the call by itself, for a request beyond its own limit.
            running.cancel();
        }
    }
}
