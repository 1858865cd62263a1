package dev.roster.server.protocol.nacos;

import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.port.Connection;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Rights;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.security.TokenId;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gRPC client, for as long as its stream is open. When that ends, the client reconnects and repeats its registrations
 * and subscriptions. Public methods are thread-safe; all else is confined to the connection's thread.
 */
public final class ClientConnection {
    private static final Operation STAYING = Operation.read("connection").lasting();

    /** Idle time after which a client is probed. The Java client sends something every 5 s. */
    private static final int ASK_SECONDS = 20;

    private static final int GONE_SECONDS = 30;
    private static final Logger log = LoggerFactory.getLogger(ClientConnection.class);

    private final String id;
    private final Map<String, String> labels;
    private final CallPipeline gate;
    private final ServerCall<byte[], byte[]> stream;
    private final Peer peer;
    private final Pushes pushes;
    private final Map<Class<?>, Object> states = new ConcurrentHashMap<>();
    private final Map<Bound, CompletableFuture<Void>> bound = new ConcurrentHashMap<>();
    private final CompletableFuture<End> ended = new CompletableFuture<>();
    private int silentSeconds;

    /** Why a connection has ended. */
    public enum End {
        /** The client has closed it, or no longer responds. */
        CLIENT_GONE,
        /** This member has ended it, so the client is about to come back. */
        RESET
    }

    private record Bound(String name, @Nullable TokenId token, Rights rights, SecretsRight secrets) {}

    ClientConnection(String id, Map<String, String> labels, CallPipeline gate, ServerCall<byte[], byte[]> stream) {
        this.id = id;
        this.labels = Map.copyOf(labels);
        this.gate = gate;
        this.stream = stream;
        this.peer = Connection.of(stream);
        this.pushes = new Pushes(stream::isReady, push -> stream.sendMessage(Payload.write(push.type(), push.body())));
    }

    /** Returns its id, which is unique across members and restarts. */
    public String id() {
        return id;
    }

    /** Returns the client's labels, such as {@code AppName}. */
    public Map<String, String> labels() {
        return labels;
    }

    public Peer peer() {
        return peer;
    }

    /** Returns per-connection state of a type, creating it on first use. */
    public <T> T state(Class<T> type, Function<ClientConnection, T> first) {
        return type.cast(states.computeIfAbsent(type, _ -> first.apply(this)));
    }

    /**
     * Resets the connection when this caller loses a right. Call it before retaining a caller beyond its request. It
     * counts toward the caller's stream quota, and throws if that is exhausted.
     */
    public void bind(Caller caller, Request request) {
        Bound key = new Bound(caller.name(), caller.token(), caller.rights(), caller.secrets());
        var _ = bound.computeIfAbsent(key, _ -> {
            CompletableFuture<Void> staying = request.stay(gate, STAYING);
            if (staying.isCompletedExceptionally()) {
                throw new CompletionException(staying.exceptionNow());
            }
            onEnd(_ -> staying.cancel(false));
            return staying.whenComplete((_, _) -> reset());
        });
    }

    /**
     * Sends a push, and repeats it until it is acknowledged. The caller must bound the number of subjects.
     *
     * @param subject has at most one push in flight; of those queued behind it, only the last is sent
     * @param latest called once, on the connection's thread, when the push is due; returns null if there is nothing to
     *     send
     */
    public void push(Object subject, Supplier<@Nullable Push> latest) {
        peer.executor().execute(() -> whileOpen(() -> pushes.add(subject, latest)));
    }

    /** Drops the queued push of a subject. */
    public void withdraw(Object subject) {
        peer.executor().execute(() -> pushes.withdraw(subject));
    }

    /** Runs a task once when the connection ends, on the connection's thread. */
    public void onEnd(Consumer<End> task) {
        var _ = ended.thenAcceptAsync(task, peer.executor());
    }

    public boolean isOpen() {
        return !ended.isDone();
    }

    /** Ends it, so that the client goes to the next member on its list. */
    public void reset() {
        peer.executor().execute(() -> end(End.RESET));
    }

    void start() {
        Future<?> ticks = peer.executor().scheduleWithFixedDelay(() -> whileOpen(this::tick), 1, 1, TimeUnit.SECONDS);
        onEnd(_ -> ticks.cancel(false));
    }

    void heard() {
        silentSeconds = 0;
    }

    void answered(Fields response) {
        heard();
        if (response.text("resultCode", "200").equals("200")) {
            String request = response.text("requestId");
            whileOpen(() -> pushes.acknowledge(request));
        }
    }

    void writable() {
        whileOpen(pushes::flush);
    }

    /** A client that leaves a stopping member is on its way to another. */
    void end(End reason) {
        if (ended.complete(gate.isStopping() ? End.RESET : reason)) {
            stream.close(Status.OK, new Metadata());
        }
    }

    private void tick() {
        silentSeconds++;
        if (silentSeconds >= GONE_SECONDS) {
            end(End.CLIENT_GONE);
        } else if (gate.isStopping()) {
            end(End.RESET);
        } else if (!pushes.tick()) {
            end(silentSeconds >= ASK_SECONDS ? End.CLIENT_GONE : End.RESET);
        } else if (silentSeconds == ASK_SECONDS) {
            pushes.add(this, () -> new Push("ClientDetectionRequest", Json.object()));
        }
    }

    private void whileOpen(Runnable task) {
        try {
            if (isOpen()) {
                task.run();
            }
        } catch (RuntimeException e) {
            // Reset on any failure: a client that has missed a push must subscribe again.
            log.error("A push to a Nacos client at {} has failed", peer.address(), e);
            end(End.RESET);
        }
    }
}
