package dev.roster.server.protocol.etcd.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.kv.etcd2.NodeEvent;
import dev.roster.server.kv.etcd2.NodeException;
import dev.roster.server.kv.etcd2.NodeWatch;
import dev.roster.server.protocol.port.HttpExchange;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends the events of one watch as fast as its client reads them. All but {@link #wake} runs on the connection's thread. */
final class WatchResponse {

    private final HttpExchange exchange;
    private final boolean stream;
    private final Encoder encoder;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private @Nullable NodeWatch watch;

    /** Caches the bytes of the last event, which all the watches that it woke send in turn. Thread-safe. */
    static final class Encoder {

        private volatile Map.@Nullable Entry<NodeEvent, byte[]> last;

        byte[] bytes(NodeEvent event) {
            Map.Entry<NodeEvent, byte[]> known = last;
            if (known == null || !known.getKey().equals(event)) {
                known = Map.entry(event, EventJson.of(event).getBytes(UTF_8));
                last = known;
            }
            return known.getValue();
        }
    }

    WatchResponse(HttpExchange exchange, boolean stream, Encoder encoder) {
        this.exchange = exchange;
        this.stream = stream;
        this.encoder = encoder;
    }

    /** Sends the headers. The watch is closed when the result completes, for any reason. */
    CompletableFuture<Boolean> begin(NodeWatch opened, Map<String, String> headers) {
        watch = opened;
        var _ = ended.whenComplete((_, _) -> opened.close());
        exchange.begin(200, headers);
        exchange.onWritable(this::send);
        send();
        return ended;
    }

    boolean hasBegun() {
        return watch != null;
    }

    void wake() {
        exchange.executor().execute(this::send);
    }

    private void send() {
        try {
            while (watch != null && !ended.isDone() && exchange.isWritable()) {
                Optional<NodeEvent> event = watch.poll();
                if (event.isEmpty()) {
                    return;
                }
                exchange.write(encoder.bytes(event.get()));
                if (!stream) {
                    ended.complete(true);
                }
            }
        } catch (NodeException e) {
            ended.completeExceptionally(e);
        }
    }
}
