package dev.roster.server.protocol.nacos;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.port.Connection;
import dev.roster.server.security.Credentials;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The two gRPC services of Nacos: one for requests, and a stream for pushes. A request belongs to the stream that is on the same
 * connection. gRPC calls on the thread of that connection.
 */
public final class GrpcServices {
    /** Clients retry after a response of this type, but not after a failure of the type that they expect. */
    private static final String ERROR = "ErrorResponse";

    private static final int STARTING = 300;
    private static final int UNREGISTERED = 301;
    private static final int NO_HANDLER = 302;

    /** A stream has no credentials, and carries only the labels of its client and acknowledgements. */
    private static final int MAX_STREAM_MESSAGE_BYTES = 16 * 1024;

    /** Approximate ratio of the memory of parsed labels to the size of their text. */
    private static final int LABEL_GROWTH = 8;

    static final Marshaller<byte[]> BYTES = new Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream instanceof KnownLength ? stream.readNBytes(stream.available()) : stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    static final MethodDescriptor<byte[], byte[]> REQUEST = method("Request/request", MethodType.UNARY);
    static final MethodDescriptor<byte[], byte[]> STREAM = method("BiRequestStream/requestBiStream",
            MethodType.BIDI_STREAMING);

    private final CallPipeline gate;
    private final Tenants tenants;
    private final BooleanSupplier caughtUp;
    private final RandomGenerator random;
    private final Map<String, Call<ObjectNode>> calls;
    private final ObjectNode abilities = Json.object();
    private final Map<Peer, ClientConnection> clients = new ConcurrentHashMap<>();

    /**
     * Creates the services.
     *
     * @param caughtUp whether the replica has caught up at least once since the start
     * @param random generates connection ids, which must not repeat between members or after a restart
     */
    public GrpcServices(CallPipeline gate, Tenants tenants, List<Calls> parts, BooleanSupplier caughtUp,
            RandomGenerator random) {
        this.gate = gate;
        this.tenants = tenants;
        this.caughtUp = caughtUp;
        this.random = random;
        this.calls = parts.stream().flatMap(part -> part.rpcs().stream())
                .collect(Collectors.toMap(Call::name, call -> call));
        parts.forEach(part -> part.abilities().forEach(ability -> abilities.put(ability, true)));
    }

    /** Returns the service definitions for a port. */
    public List<ServerServiceDefinition> definitions() {
        return List.of(
                ServerServiceDefinition.builder("Request").addMethod(REQUEST, (call, _) -> new RequestListener(call))
                        .build(),
                ServerServiceDefinition.builder("BiRequestStream")
                        .addMethod(STREAM, (call, _) -> new StreamListener(call)).build());
    }

    /** Ends all connections, so that their clients go to another member. May be called by any thread. */
    public void resetAll() {
        clients.values().forEach(ClientConnection::reset);
    }

    private static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
        return MethodDescriptor.newBuilder(BYTES, BYTES).setType(type).setFullMethodName(name).build();
    }

    private CompletableFuture<byte[]> answer(Peer peer, Payload payload) {
        if (payload.type().equals("ServerCheckRequest")) {
            return completedFuture(checkServer());
        }
        ClientConnection client = clients.get(peer);
        if (client == null || !client.isOpen()) {
            throw new NacosError(ProblemKind.CONFLICT, UNREGISTERED, "Connection is unregistered.");
        }
        client.heard();
        if (payload.type().equals("HealthCheckRequest")) {
            return completedFuture(success("HealthCheckResponse", Json.object()));
        }
        Call<ObjectNode> call = calls.get(payload.type());
        if (call == null) {
            throw new NacosError(ProblemKind.NOT_FOUND, NO_HANDLER,
                    "Of Nacos' requests, Roster serves " + new TreeSet<>(calls.keySet()));
        }
        return completedFuture(payload).thenCompose(_ -> pass(call, client, payload))
                .thenApply(body -> success(call.response(), body))
                .exceptionally(thrown -> failure(call.response(), thrown));
    }

    private byte[] checkServer() {
        if (!caughtUp.getAsBoolean()) {
            throw new NacosError(ProblemKind.NO_LEADER, STARTING, "This member is starting");
        }
        return success("ServerCheckResponse",
                Json.object().put("connectionId", drawId()).put("supportAbilityNegotiation", true));
    }

    private CompletableFuture<ObjectNode> pass(Call<ObjectNode> call, ClientConnection client, Payload payload) {
        Fields fields = payload.fields();
        String token = payload.headers().getOrDefault("accesstoken", "");
        Request request = new Request(fields, call.tenant().apply(fields), tenants,
                new Request.Source(client.peer(), client,
                        token.isEmpty() ? null : new Credentials.Bearer(token), payload.headers()::get,
                        payload.clientIp()));
        return request.pass(gate, call.operation().apply(fields), caller -> call.work().apply(caller, request));
    }

    private static byte[] success(String type, ObjectNode body) {
        return Payload.write(type, body.put("resultCode", 200).put("errorCode", 0).put("success", true));
    }

    private byte[] failure(String type, Throwable thrown) {
        ProblemReport problem = gate.problem(thrown);
        return Payload.write(problem.kind() == ProblemKind.NO_LEADER ? ERROR : type,
                NacosError.response(thrown, problem));
    }

    private String drawId() {
        return HexFormat.of().toHexDigits(random.nextLong());
    }

    private final class RequestListener extends ServerCall.Listener<byte[]> {
        private final ServerCall<byte[], byte[]> call;
        private byte[] request = new byte[0];

        RequestListener(ServerCall<byte[], byte[]> call) {
            this.call = call;
            call.request(1);
        }

        @Override
        public void onMessage(byte[] message) {
            request = message;
        }

        @Override
        public void onHalfClose() {
            var _ = completedFuture(request).thenCompose(bytes -> answer(Connection.of(call), Payload.read(bytes)))
                    .exceptionally(thrown -> failure(ERROR, thrown)).thenAccept(this::send);
        }

        private void send(byte[] response) {
            call.sendHeaders(new Metadata());
            call.sendMessage(response);
            call.close(Status.OK, new Metadata());
        }
    }

    private final class StreamListener extends ServerCall.Listener<byte[]> {
        private final ServerCall<byte[], byte[]> stream;
        private @Nullable ClientConnection client;

        StreamListener(ServerCall<byte[], byte[]> stream) {
            this.stream = stream;
            stream.sendHeaders(new Metadata());
            stream.request(1);
        }

        @Override
        public void onMessage(byte[] message) {
            try {
                InvalidArgumentException.checkRange("size of the message", message.length, 1, MAX_STREAM_MESSAGE_BYTES);
                Payload payload = Payload.read(message);
                if (client == null) {
                    client = setUp(payload);
                } else {
                    client.answered(payload.fields());
                }
                stream.request(1);
            } catch (InvalidArgumentException e) {
                stream.close(Status.INVALID_ARGUMENT.withDescription(e.getMessage()), new Metadata());
            }
        }

        private ClientConnection setUp(Payload payload) {
            Peer peer = Connection.of(stream);
            if (!payload.type().equals("ConnectionSetupRequest") || clients.containsKey(peer)) {
                throw new InvalidArgumentException("stream", null,
                        "one for each connection, beginning with a ConnectionSetupRequest");
            }
            Fields fields = payload.fields();
            ClientConnection made = new ClientConnection(drawId(), fields.map("labels"), gate, stream);
            long bytes = (long) LABEL_GROWTH * payload.body().size();
            peer.hold(bytes);
            clients.put(peer, made);
            made.onEnd(_ -> {
                clients.remove(peer);
                peer.release(bytes);
            });
            made.start();
            // Clients before 2.3 do not know this request.
            if (fields.has("abilityTable")) {
                stream.sendMessage(Payload.write("SetupAckRequest",
                        Json.object().put("requestId", "0").set("abilityTable", abilities)));
            }
            return made;
        }

        @Override
        public void onReady() {
            if (client != null) {
                client.writable();
            }
        }

        @Override
        public void onHalfClose() {
            stream.close(Status.OK, new Metadata());
            onCancel();
        }

        @Override
        public void onComplete() {
            onCancel();
        }

        @Override
        public void onCancel() {
            if (client != null) {
                client.end(ClientConnection.End.CLIENT_GONE);
            }
        }
    }
}
