package dev.roster.server.store.raft;

import dev.roster.server.store.StoreException.StoreUnavailableException;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** RPCs between members, regardless of leadership: opaque bytes under a subject. Thread-safe. */
final class PeerCalls {

    /** Keeps subjects apart from those of the engine. */
    static final String PREFIX = "peer/";

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final ClusterCommunicationService communication;

    PeerCalls(ClusterCommunicationService communication) {
        this.communication = communication;
    }

    /** Registers the handler for a subject. */
    void answer(String subject, UnaryOperator<byte[]> answer, Executor executor) {
        var _ = communication.<byte[], byte[]>subscribe(PREFIX + subject, Function.identity(), answer,
                Function.identity(), executor);
    }

    /** Calls another member. Fails with {@link StoreUnavailableException} on an error or a timeout. */
    CompletableFuture<byte[]> ask(String member, String subject, byte[] question, Duration timeout) {
        return communication.<byte[], byte[]>send(PREFIX + subject, question, Function.identity(),
                Function.identity(), MemberId.from(member), timeout).handle((answer, error) -> {
                    if (error != null) {
                        throw new CompletionException(new StoreUnavailableException(RETRY_AFTER));
                    }
                    return answer;
                });
    }
}
