package dev.roster.server.store.raft.transport;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Requests and serves the status of members. Not scoped to a cluster: members of any cluster respond. */
public final class PeerStatusRpc {

    public static final String SUBJECT = "member/standing";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ClusterCommunicationService messages;
    private final MemberId self;

    public PeerStatusRpc(ClusterCommunicationService messages, MemberId self) {
        this.messages = messages;
        this.self = self;
    }

    /** Starts handling requests. */
    public void open(Function<MemberId, PeerStatus> answer) {
        var _ = messages.<String, byte[]>subscribe(SUBJECT, bytes -> new String(bytes, StandardCharsets.UTF_8),
                asker -> CompletableFuture.completedFuture(answer.apply(MemberId.from(asker)).encode()),
                Function.identity());
    }

    /** Requests a member's status; fails if it does not respond within a second. */
    public CompletableFuture<PeerStatus> ask(MemberId other) {
        return messages.<String, PeerStatus>send(SUBJECT, self.id(), text -> text.getBytes(StandardCharsets.UTF_8),
                PeerStatus::decode, other, TIMEOUT);
    }
}
