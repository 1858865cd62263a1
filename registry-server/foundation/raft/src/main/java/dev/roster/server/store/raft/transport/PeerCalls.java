package dev.roster.server.store.raft.transport;

import dev.roster.server.store.StoreException.StoreUnavailableException;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** RPCs between members, regardless of leadership: opaque bytes under a subject. Thread-safe. */
public final class PeerCalls {

    /** Keeps subjects apart from those of the engine. */
    public static final String PREFIX = "peer/";

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final ClusterCommunicationService communication;
    private final Function<String, Set<?>> connections;
    /** By member and subject. */
    private final Map<List<String>, Constant> constants = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // never compared, and copied both ways
    private record Constant(Set<?> connections, byte[] response) {}

    /**
     * Sends and answers calls through this service.
     *
     * @param connections the {@linkplain PeerConnections#responsive responsive} connections to a member
     */
    public PeerCalls(ClusterCommunicationService communication, Function<String, Set<?>> connections) {
        this.connections = connections;
        this.communication = communication;
    }

    /** Registers the handler for a subject. */
    public void answer(String subject, UnaryOperator<byte[]> answer, Executor executor) {
        var _ = communication.<byte[], byte[]>subscribe(PREFIX + subject, Function.identity(), answer,
                Function.identity(), executor);
    }

    /** Calls another member. Fails with {@link StoreUnavailableException} on an error or a timeout. */
    public CompletableFuture<byte[]> ask(String member, String subject, byte[] question, Duration timeout) {
        return communication.<byte[], byte[]>send(PREFIX + subject, question, Function.identity(),
                Function.identity(), MemberId.from(member), timeout).handle((answer, error) -> {
                    if (error != null) {
                        throw new CompletionException(new StoreUnavailableException(RETRY_AFTER));
                    }
                    return answer;
                });
    }

    /**
     * Asks for a value that does not change while a member runs. A response is reused for as long as the same connections
     * stay responsive, unless it is empty.
     */
    public CompletableFuture<byte[]> askConstant(String member, String subject, Duration timeout) {
        List<String> key = List.of(member, subject);
        Set<?> open = connections.apply(member);
        Constant known = constants.get(key);
        if (known != null && known.connections.equals(open)) {
            return CompletableFuture.completedFuture(known.response.clone());
        }
        constants.entrySet()
                .removeIf(entry -> !entry.getValue().connections.equals(connections.apply(entry.getKey().getFirst())));
        return ask(member, subject, new byte[0], timeout).thenApply(response -> {
            if (!open.isEmpty() && response.length > 0) {
                constants.put(key, new Constant(open, response.clone()));
            }
            return response;
        });
    }
}
