package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.proposal.Proposer.LogLink;
import dev.roster.server.store.raft.snapshot.StorePrimitiveType;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.primitive.Recovery;
import io.atomix.primitive.operation.OperationId;
import io.atomix.primitive.operation.PrimitiveOperation;
import io.atomix.primitive.service.ServiceConfig;
import io.atomix.primitive.session.SessionClient;
import io.atomix.protocols.raft.RaftClient;
import io.atomix.protocols.raft.protocol.CommandRequest;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries batches to the leader's {@link ProposalRounds}. Atomix's client only opens the sessions and keeps them alive. The
 * leader appends the batches of a session in the order of their sequence numbers.
 *
 * <p>Results come from the local replica, so a proposal is a one-way message: session and sequence number (8 bytes each),
 * the sender's name (its length in 4 bytes, then UTF-8), and the batch. The leader responds only to reject it, with the
 * session.  Thread-safe.
 */
public final class SessionLink implements LogLink {

    private static final Logger LOG = LoggerFactory.getLogger(SessionLink.class);

    /** A session outlives an election and a long pause; when it is gone, the next one takes over without loss. */
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);

    private static final String PROPOSE = "log/propose";
    private static final String REJECTED = "log/rejected";
    private static final OperationId APPEND = OperationId.command("append");

    private final RaftClient client;
    private final StorePrimitiveType type;
    private final DurableRaftContext raft;
    private final ClusterCommunicationService messages;
    private final ProposalRounds rounds;
    private final byte[] name;
    /** The last send of each open session. A rejection ends the session, so it does not matter which batch it is for. */
    private final Map<Long, CompletableFuture<Void>> lastSends = new ConcurrentHashMap<>();

    public SessionLink(RaftClient client, StorePrimitiveType type, DurableRaftContext raft,
            ClusterCommunicationService messages) {
        this.client = client;
        this.type = type;
        this.raft = raft;
        this.messages = messages;
        this.rounds = new ProposalRounds(raft, ((GuardedProtocol) raft.getProtocol())::commandsMayPass);
        this.name = raft.localMemberId().id().getBytes(StandardCharsets.UTF_8);
        var _ = messages.<ByteBuffer>subscribe(PROPOSE, ByteBuffer::wrap, this::received, raft.getThreadContext());
        var _ = messages.<Long>subscribe(REJECTED, bytes -> ByteBuffer.wrap(bytes).getLong(), this::fail,
                raft.getThreadContext());
    }

    private void received(ByteBuffer proposal) {
        long session = proposal.getLong();
        long sequence = proposal.getLong();
        byte[] sender = take(proposal, proposal.getInt());
        rounds.propose(request(session, sequence, take(proposal, proposal.remaining())), () -> {
            var _ = messages.unicast(REJECTED, ByteBuffer.allocate(Long.BYTES).putLong(session), ByteBuffer::array,
                    MemberId.from(new String(sender, StandardCharsets.UTF_8)), true);
        });
    }

    private static byte[] take(ByteBuffer from, int length) {
        byte[] bytes = new byte[Objects.checkIndex(length, from.remaining() + 1)];
        from.get(bytes);
        return bytes;
    }

    private static CommandRequest request(long session, long sequence, byte[] batch) {
        return new CommandRequest(session, sequence, PrimitiveOperation.operation(APPEND, batch));
    }

    private void fail(long session) {
        CompletableFuture<Void> send = lastSends.remove(session);
        if (send != null) {
            send.completeExceptionally(new ConnectException("no leader has accepted the batch"));
        }
    }

    private void forward(long session, long sequence, byte[] batch) {
        MemberId leader = raft.knownLeader();
        if (leader == null || leader.equals(raft.localMemberId())) {
            raft.getThreadContext()
                    .execute(() -> rounds.propose(request(session, sequence, batch), () -> fail(session)));
        } else {
            ByteBuffer proposal = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + name.length + batch.length)
                    .putLong(session).putLong(sequence).putInt(name.length).put(name).put(batch);
            var _ = messages.unicast(PROPOSE, proposal, ByteBuffer::array, leader, true).whenComplete((_, error) -> {
                if (error != null) {
                    raft.getThreadContext().execute(() -> fail(session));
                }
            });
        }
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        raft.getThreadContext().schedule(delay, task);
    }

    @Override
    public boolean hasLeader() {
        return raft.knownLeader() != null;
    }

    @Override
    public CompletableFuture<Session> open() {
        return client.sessionBuilder(StorePrimitiveType.SERVICE, type, new ServiceConfig())
                .withMinTimeout(SESSION_TIMEOUT)
                .withMaxTimeout(SESSION_TIMEOUT)
                .withRecoveryStrategy(Recovery.CLOSE)
                .withMaxRetries(0)
                .build()
                .connect()
                .thenApply(ClientSession::new);
    }

    /** Used under the proposer's lock. */
    private final class ClientSession implements Session {
        private final SessionClient session;
        private long sequence;

        ClientSession(SessionClient session) {
            this.session = session;
        }

        @Override
        public CompletableFuture<Void> send(byte[] batch) {
            CompletableFuture<Void> send = new CompletableFuture<>();
            lastSends.put(session.sessionId().id(), send);
            forward(session.sessionId().id(), ++sequence, batch);
            return send;
        }

        @Override
        public void close() {
            lastSends.remove(session.sessionId().id());
            var _ = session.close().whenComplete((done, error) -> {
                if (error != null) {
                    LOG.debug("closing session {}", session.sessionId(), error);
                }
            });
        }
    }
}
