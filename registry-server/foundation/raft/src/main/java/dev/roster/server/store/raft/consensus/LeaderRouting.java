package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.partition.impl.RaftClientCommunicator;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CloseSessionResponse;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.KeepAliveResponse;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OpenSessionResponse;
import io.atomix.utils.serializer.Serializer;
import java.net.ConnectException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Sends the requests of this member's Raft client to the leader that this member knows. The client of Atomix 3.1.12 tries the
 * members in turn, and waits 5 s for each one whose node has vanished, long after the next leader is elected.
 */
public final class LeaderRouting extends RaftClientCommunicator {

    private final DurableRaftContext raft;

    public LeaderRouting(String name, Serializer serializer, ClusterCommunicationService communication,
            DurableRaftContext raft) {
        super(name, serializer, communication);
        this.raft = raft;
    }

    @Override
    public CompletableFuture<OpenSessionResponse> openSession(MemberId chosen, OpenSessionRequest request) {
        return send(to -> super.openSession(to, request));
    }

    @Override
    public CompletableFuture<CloseSessionResponse> closeSession(MemberId chosen, CloseSessionRequest request) {
        return send(to -> super.closeSession(to, request));
    }

    @Override
    public CompletableFuture<KeepAliveResponse> keepAlive(MemberId chosen, KeepAliveRequest request) {
        // Every member keeps a session's results up to this number. Batches bypass the client, which would report 0.
        long[] applied = Arrays.stream(request.sessionIds()).mapToObj(raft.getSessions()::getSession)
                .mapToLong(session -> session == null ? 0 : session.getCommandSequence()).toArray();
        return send(
                to -> super.keepAlive(to, new KeepAliveRequest(request.sessionIds(), applied, request.eventIndexes())));
    }

    private <R> CompletableFuture<R> send(Function<MemberId, CompletableFuture<R>> call) {
        MemberId to = raft.knownLeader();
        return to == null ? CompletableFuture.failedFuture(new ConnectException("no leader is known")) : call.apply(to);
    }
}
