package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.security.Credentials;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Carries a call as JSON by HTTP/1.1. The body has all requests, one behind the other; the responses of a stream are lines.
 *
 * @param <Q> the request
 */
final class GatewayTransport<Q extends Message> implements Transport {
    private static final Map<String, String> HEADERS = Map.of("Content-Type", "application/json",
            "Grpc-Metadata-Content-Type", "application/grpc");

    private final Call<Q> call;
    private final HttpExchange exchange;
    private final RunningCall<Q> running;

    /** Null once all are read: a stream may last long, and the parser has buffers. */
    private @Nullable JsonRequests requests;
    private boolean begun;

    private GatewayTransport(RunningCall.Context context, Call<Q> call, HttpExchange exchange) {
        this.call = call;
        this.exchange = exchange;
        this.requests = new JsonRequests(exchange.body());
        this.running = RunningCall.of(context, call, this);
    }

    /** Serves an exchange with a call. */
    static <Q extends Message> void serve(RunningCall.Context context, Call<Q> call, HttpExchange exchange) {
        RunningCall<Q> running = new GatewayTransport<>(context, call, exchange).running;
        // Deferred: both can happen in the middle of a write.
        exchange.onWritable(() -> running.execute(running::onReady));
        exchange.onClose(() -> running.execute(running::cancel));
        running.start();
    }

    @Override
    public Peer peer() {
        return exchange;
    }

    @Override
    public @Nullable Credentials credentials() {
        return exchange.credentials();
    }

    @Override
    public boolean requiresLeader() {
        return "true".equals(exchange.header("Grpc-Metadata-hasleader"));
    }

    @Override
    public void request() {
        running.execute(() -> next().ifPresentOrElse(running::onRequest, running::onLastRequest));
    }

    private Optional<Q> next() {
        if (requests == null) {
            return Optional.empty();
        }
        Q prototype = call.signature().prototype();
        Optional<Q> next = requests.next(prototype);
        boolean several = call instanceof Call.Streaming;
        if (!several || next.isEmpty()) {
            requests = null;
        }
        // As in etcd, an empty body stands for {} where one request is needed.
        return several || next.isPresent() ? next : Optional.of(prototype);
    }

    @Override
    public boolean isReady() {
        return exchange.isWritable();
    }

    @Override
    public void markUrgent() {
        exchange.markUrgent();
    }

    @Override
    public void send(Message response) {
        if (call instanceof Call.Unary) {
            exchange.respond(200, HEADERS, JsonResponses.whole(response));
        } else {
            begin(200);
            exchange.write(JsonResponses.line(response));
        }
    }

    @Override
    public ChunkEncoder beginChunks(Message response) {
        begin(200);
        return new ChunkEncoder.Json(response);
    }

    @Override
    public void write(ByteBuffer chunk) {
        byte[] copy = new byte[chunk.remaining()];
        chunk.get(copy);
        exchange.write(copy);
    }

    @Override
    public void close(Status status) {
        int code = JsonResponses.httpStatus(status).value();
        if (call instanceof Call.Unary) {
            if (!status.isOk()) {
                exchange.respond(code, HEADERS, JsonResponses.wholeError(status));
            } else if (begun) {
                exchange.end();
            }
            return;
        }
        begin(code);
        if (!status.isOk()) {
            exchange.write(JsonResponses.errorLine(status));
        }
        exchange.end();
    }

    private void begin(int code) {
        if (!begun) {
            begun = true;
            exchange.begin(code, HEADERS);
        }
    }
}
