package dev.roster.server.store.raft;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.partition.impl.RaftClientCommunicator;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CloseSessionResponse;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.KeepAliveResponse;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OpenSessionResponse;
import io.atomix.utils.serializer.Serializer;
import java.net.ConnectException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of this member's Raft client to the leader that this member knows. The client of Atomix 3.1.12 tries the
 * members in turn, and waits 5 s for each one whose node has vanished, long after the next leader is elected.
 */
final class LeaderRouting extends RaftClientCommunicator {

    private final Supplier<@Nullable MemberId> leader;

    LeaderRouting(String name, Serializer serializer, ClusterCommunicationService communication,
            Supplier<@Nullable MemberId> leader) {
        super(name, serializer, communication);
        this.leader = leader;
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
        return send(to -> super.keepAlive(to, request));
    }

    @Override
    public CompletableFuture<CommandResponse> command(MemberId chosen, CommandRequest request) {
        return send(to -> super.command(to, request));
    }

    private <R> CompletableFuture<R> send(Function<MemberId, CompletableFuture<R>> call) {
        MemberId to = leader.get();
        return to == null ? CompletableFuture.failedFuture(new ConnectException("no leader is known")) : call.apply(to);
    }
}
