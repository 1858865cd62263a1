package dev.roster.server.store.raft.engine;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.membership.MembershipRelay;
import dev.roster.server.store.raft.transport.ClusterScope;
import dev.roster.server.store.raft.transport.LeaderCall;
import dev.roster.server.store.raft.transport.PeerStatus;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.MessagingService;
import io.atomix.utils.net.Address;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Responds to requests for this member's status, and thereby stops a {@code helm rollback} after a finalized upgrade, whose
 * pods could not open their data.
 *
 * <p>Before a rollback, Helm runs the {@code shrink} job of the revision to which it returns. That old program is the only
 * place where the rollback can fail, and the only text that it prints from a member is why a removal was refused. So it is
 * told that the members which it may remove exist, in a cluster with the id {@link #REFUSING}. Its requests are scoped to that
 * id, so they reach no real handler, only the refusal.
 */
final class RollbackRefusal {
    private static final UUID REFUSING = new UUID(0, 1);
    private static final String REASON = "This rollback is refused, and nothing was changed. The upgrade is finalized,"
            + " so the previous release cannot open the data. To go back, restore the backup before-upgrade.backup"
            + " with that release; see docs/operating/upgrade.md";

    /** Long enough for Helm to finish the job and for the first pod to stop. */
    private static final Duration ROLLBACK_BEGINS_WITHIN = Duration.ofMinutes(3);

    private final MessagingService messages;
    private final Supplier<DataVersion> agreed;
    private volatile long rollingBackUntil = System.nanoTime();

    RollbackRefusal(MessagingService messages, Supplier<DataVersion> agreed) {
        this.messages = messages;
        this.agreed = agreed;
    }

    /** @param status this member's true status, with the role of the member that a request names */
    void open(Function<MemberId, PeerStatus> status) {
        respond(PeerStatusRpc.SUBJECT, (caller, member) -> (refuses(caller)
                ? new PeerStatus(true, REFUSING, REFUSING, 1, PeerStatus.Role.VOTER)
                : status.apply(MemberId.from(new String(member, StandardCharsets.UTF_8)))).encode());
        respond(ClusterScope.scoped(REFUSING, MembershipRelay.CHANGE), (_, _) -> refusal());
    }

    private void respond(String subject, BiFunction<Address, byte[], byte[]> handler) {
        messages.registerHandler(subject, handler, Runnable::run);
    }

    /** Returns whether a rollback was let through a moment ago, so that the upgrade must not be finalized now. */
    boolean isRollingBack() {
        return System.nanoTime() - rollingBackUntil < 0;
    }

    /** No member has the port 0, and today's {@link MemberPort} reports another one. */
    private boolean refuses(Address caller) {
        if (caller.port() != 0) {
            return false;
        }
        rollingBackUntil = System.nanoTime() + ROLLBACK_BEGINS_WITHIN.toNanos();
        return agreed.get().isAfter(DataVersion.PREVIOUS);
    }

    private static byte[] refusal() {
        byte[] reason = REASON.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + reason.length).put(LeaderCall.LEADS).put(reason).array();
    }
}
