package dev.roster.server.store.raft.transport;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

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

    /** Requests a member's status; fails if it does not respond within a second. */
    public CompletableFuture<PeerStatus> ask(MemberId other) {
        return messages.<String, PeerStatus>send(SUBJECT, self.id(), text -> text.getBytes(StandardCharsets.UTF_8),
                PeerStatus::decode, other, TIMEOUT);
    }
}
