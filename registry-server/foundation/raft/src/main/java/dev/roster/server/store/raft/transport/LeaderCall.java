package dev.roster.server.store.raft.transport;

import dev.roster.server.store.StoreException.StoreUnavailableException;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An RPC that any member forwards to the leader, which responds from memory. A response is one byte that says whether
 * the responder is the leader, then the payload. Thread-safe.
 */
public final class LeaderCall {

    public static final byte LEADS = 1;
    private static final byte DOES_NOT_LEAD = 0;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Peers peers;
    private final String subject;
    private final Duration timeout;
    private final Function<byte[], CompletableFuture<byte[]>> answer;

    /**
     * How members reach one another.
     *
     * @param communication carries requests
     * @param self this member
     * @param leader the leader, as far as this member knows
     * @param leads whether this member leads
     */
    public record Peers(ClusterCommunicationService communication, MemberId self, Supplier<@Nullable MemberId> leader,
            BooleanSupplier leads) {}

    /**
     * Creates an RPC.
     *
     * @param subject its name; must differ from Atomix's own form, the group name followed by a hyphen
     * @param answer the leader's handler; if it fails, the caller sees that as having no leader
     */
    public LeaderCall(Peers peers, String subject, Function<byte[], CompletableFuture<byte[]>> answer) {
        this(peers, subject, DEFAULT_TIMEOUT, answer);
    }

    /** Creates an RPC with a timeout other than the default, 3 s. */
    public LeaderCall(Peers peers, String subject, Duration timeout,
            Function<byte[], CompletableFuture<byte[]>> answer) {
        this.peers = peers;
        this.subject = subject;
        this.timeout = timeout;
        this.answer = answer;
    }

    /** Starts handling requests from other members. */
    public void open() {
        var _ = peers.communication.<byte[], byte[]>subscribe(subject, Function.identity(), this::answer,
                Function.identity());
    }

    /** Calls the leader. Fails with {@link StoreUnavailableException} when there is none, or it does not respond. */
    public CompletableFuture<byte[]> ask(byte[] question) {
        return ask(peers.leader.get(), question);
    }

    /** Calls a member that is expected to lead. */
    public CompletableFuture<byte[]> ask(@Nullable MemberId to, byte[] question) {
        if (to == null) {
            return CompletableFuture.failedFuture(new StoreUnavailableException(RETRY_AFTER));
        }
        if (to.equals(peers.self)) {
            return peers.leads.getAsBoolean()
                    ? answer.apply(question)
                    : CompletableFuture.failedFuture(new StoreUnavailableException(RETRY_AFTER));
        }
        return peers.communication
                .<byte[], byte[]>send(subject, question, Function.identity(), Function.identity(), to, timeout)
                .handle((said, error) -> {
                    if (error != null || said.length == 0 || said[0] != LEADS) {
                        throw new CompletionException(new StoreUnavailableException(RETRY_AFTER));
                    }
                    return Arrays.copyOfRange(said, 1, said.length);
                });
    }

    private CompletableFuture<byte[]> answer(byte[] question) {
        if (!peers.leads.getAsBoolean()) {
            return CompletableFuture.completedFuture(new byte[]{DOES_NOT_LEAD});
        }
        return answer.apply(question).handle((says, error) -> {
            if (error != null) {
                return new byte[]{DOES_NOT_LEAD};
            }
            byte[] framed = new byte[1 + says.length];
            framed[0] = LEADS;
            System.arraycopy(says, 0, framed, 1, says.length);
            return framed;
        });
    }
}
