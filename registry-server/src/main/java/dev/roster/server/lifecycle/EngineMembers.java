package dev.roster.server.lifecycle;

import dev.roster.server.cluster.Members;
import dev.roster.server.cluster.Members.MemberChangeRefusedException;
import dev.roster.server.cluster.Members.MemberChangeRefusedException.Reason;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipRefusedException;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the membership through the Raft engine. A reachable member is asked to leave gracefully. */
public final class EngineMembers implements Members {
    private static final Logger log = LoggerFactory.getLogger(EngineMembers.class);

    /** Longer than a graceful leave takes, including its notice and its last requests. */
    private static final Duration LEAVING = Duration.ofSeconds(40);

    private static final Duration REBUILD_REQUEST = Duration.ofSeconds(8);

    private final AtomixReplicator engine;
    private final GracefulLeave departure;

    public EngineMembers(AtomixReplicator engine, GracefulLeave departure) {
        this.engine = engine;
        this.departure = departure;
    }

    @Override
    public void add(String member) {
        make(member, MembershipChange.AddLearner::new);
    }

    @Override
    public void promote(String member) {
        make(member, MembershipChange.Promote::new);
    }

    @Override
    public void remove(String member) {
        if (!canLeave(member)) {
            // It is down, or needed for the quorum: the leader decides.
            make(member, MembershipChange.Remove::new);
        } else if (member.equals(engine.member())) {
            departure.begin();
        } else {
            haveLeave(member);
        }
    }

    /** Returns whether a member is reachable and the others have a quorum without it. */
    private boolean canLeave(String member) {
        List<MemberStatus> members = engine.members();
        List<MemberStatus> left = members.stream().filter(other -> other.voter() && !other.id().equals(member))
                .toList();
        return members.stream().anyMatch(one -> one.id().equals(member) && one.reachable() && one.divergence() == null)
                && left.stream().filter(MemberStatus::reachable).count() > left.size() / 2;
    }

    private void haveLeave(String member) {
        String refusal;
        try {
            refusal = new String(Outcome.await(engine.askPeer(member, GracefulLeave.SUBJECT, new byte[0], LEAVING)),
                    StandardCharsets.UTF_8);
        } catch (StoreUnavailableException e) {
            log.debug("{} did not leave by itself: it is unreachable, or has died", member, e);
            try {
                make(member, MembershipChange.Remove::new);
            } catch (MemberChangeRefusedException refused) {
                if (refused.reason() != Reason.UNKNOWN_MEMBER) {
                    throw refused;
                }
            }
            return;
        }
        if (!refusal.isEmpty()) {
            throw new MemberChangeRefusedException(Reason.CONFLICT, refusal);
        }
    }

    @Override
    public void rebuild(String member) {
        List<MemberStatus> members = engine.members();
        MemberStatus target = members.stream().filter(one -> one.id().equals(member)).findAny().orElseThrow(
                () -> new MemberChangeRefusedException(Reason.UNKNOWN_MEMBER, "there is no member " + member));
        List<MemberStatus> voters = members.stream().filter(MemberStatus::voter).toList();
        String refusal;
        if (target.divergence() == null) {
            refusal = "it has not diverged";
        } else if (!target.reachable()) {
            refusal = "it is not reachable. Start it first";
        } else if (voters.stream().filter(one -> one.reachable() && !one.stalled()).count() <= voters.size() / 2) {
            refusal = "the other voters are no quorum, so it could not resync. See docs/operating/disaster-recovery.md";
        } else {
            refusal = new String(
                    Outcome.await(engine.askPeer(member, MemberRebuild.SUBJECT, new byte[0], REBUILD_REQUEST)),
                    StandardCharsets.UTF_8);
        }
        if (!refusal.isEmpty()) {
            throw new MemberChangeRefusedException(Reason.CONFLICT, member + " is not rebuilt: " + refusal);
        }
    }

    @Override
    public void lead(String member) {
        make(member, MembershipChange.TransferLeadership::new);
    }

    private void make(String member, Function<String, MembershipChange> kind) {
        MembershipChange change;
        try {
            change = kind.apply(member);
        } catch (IllegalArgumentException e) {
            throw new MemberChangeRefusedException(Reason.INVALID_NAME, String.valueOf(e.getMessage()));
        }
        try {
            Outcome.await(engine.change(change));
        } catch (MembershipRefusedException e) {
            throw new MemberChangeRefusedException(switch (e.reason()) {
                case UNKNOWN_MEMBER -> Reason.UNKNOWN_MEMBER;
                case EXISTS, NOTHING_TO_DO, NOT_CAUGHT_UP, NO_REPLICAS, MAJORITY_AT_RISK, BUSY, LEADER_CHANGED ->
                    Reason.CONFLICT;
            }, String.valueOf(e.getMessage()));
        }
    }
}
