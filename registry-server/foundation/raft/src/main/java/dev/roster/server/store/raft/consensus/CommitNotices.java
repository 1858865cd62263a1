package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells followers the commit index. Atomix 3.1.12 sends it only with the next entries or heartbeat.
 *
 * <p>A member that waits for an entry, because it proposed it or has a read behind it, is told at once. So is every member
 * after a quiet period. Otherwise the next append carries the index, or a notice after {@link #DELAY}.
 *
 * <p>A read replica gets its entries at the same moments. One append then carries both, and never delays the voters'.
 *
 * <p>A notice is a one-way message of 16 bytes: term and index. A follower obeys it only if its last entry has that term.
 * Its log is then a prefix of that leader's (Raft §5.3), so a notice may be lost, late or repeated.
 *
 * <p>Used by the Raft thread, except for {@link #open} and {@link #readWaitsFor}.
 */
public final class CommitNotices {
    public static final Duration DELAY = Duration.ofMillis(2);
    private static final String SUBJECT = "log/committed";

    private final DurableRaftContext raft;
    private final LongSupplier nanoTime;
    private final Map<MemberId, Follower> followers = new ConcurrentHashMap<>();
    private volatile @Nullable ClusterCommunicationService channel;
    private boolean timerSet;
    /** The last term in which this member has committed an entry as the leader. */
    private long committedTerm;
    /** The latest notice received. It may have overtaken the entries that it names. */
    private long noticedTerm;
    private long noticedIndex;

    private static final class Follower {
        volatile long told;
        long toldAt;
        long awaited;
    }

    CommitNotices(DurableRaftContext raft, LongSupplier nanoTime) {
        this.raft = raft;
        this.nanoTime = nanoTime;
    }

    /** Starts receiving and sending notices. */
    public void open(ClusterCommunicationService messages) {
        channel = messages;
        raft.addRoleChangeListener(_ -> followers.clear());
        raft.getCluster().addListener(change -> followers.remove(change.subject().memberId()));
        var _ = messages.<ByteBuffer>subscribe(SUBJECT, ByteBuffer::wrap,
                notice -> received(notice.getLong(), notice.getLong()), raft.getThreadContext());
    }

    private Follower follower(MemberId member) {
        return followers.computeIfAbsent(member, _ -> new Follower());
    }

    void awaitedBy(MemberId member, long index) {
        if (!member.equals(raft.localMemberId())) {
            Follower follower = follower(member);
            follower.awaited = Math.max(follower.awaited, index);
        }
    }

    void readWaitsFor(MemberId member, long index) {
        Follower follower = followers.get(member);
        if (follower != null && follower.told < index) {
            raft.getThreadContext().execute(() -> {
                awaitedBy(member, index);
                send(false);
            });
        }
    }

    /** Records the commit index that an append carries. A follower commits no further than the append reaches. */
    void sent(MemberId member, AppendRequest request) {
        told(follower(member), Math.min(request.commitIndex(), request.prevLogIndex() + request.entries().size()));
    }

    private void told(Follower follower, long index) {
        if (index > follower.told) {
            follower.told = index;
            follower.toldAt = nanoTime.getAsLong();
        }
    }

    /** Queues the notices behind the appends of the next round, which make them unnecessary. */
    void committed() {
        committedTerm = raft.getTerm();
        if (!raft.getCluster().getRemoteMemberStates().isEmpty()) {
            raft.getThreadContext().execute(() -> raft.getThreadContext().execute(() -> send(false)));
        }
    }

    private void send(boolean toAll) {
        if (!raft.isLeader() || committedTerm != raft.getTerm()) {
            return;
        }
        for (RaftMemberContext state : raft.getCluster().getRemoteMemberStates()) {
            MemberId member = state.getMember().memberId();
            Follower follower = follower(member);
            if (follower.told >= raft.getCommitIndex() || state.getFailureCount() > 0 || !state.canInstall()) {
                // Up to date, unreachable, or receiving a snapshot.
                continue;
            }
            if (toAll || follower.told < follower.awaited || nanoTime.getAsLong() - follower.toldAt > DELAY.toNanos()) {
                if (state.getMember().getType() == ActiveConfiguration.REPLICA) {
                    ReplicationGuard.push(raft, state);
                }
                if (follower.told < raft.getCommitIndex()) {
                    told(follower, raft.getCommitIndex());
                    sendTo(member);
                }
            } else if (!timerSet) {
                timerSet = true;
                raft.getThreadContext().schedule(DELAY, () -> {
                    timerSet = false;
                    send(true);
                });
            }
        }
    }

    /** Best effort: a member that misses the notice learns the index with the next append. */
    private void sendTo(MemberId member) {
        ClusterCommunicationService messages = channel;
        if (messages != null) {
            var _ = messages.unicast(SUBJECT,
                    ByteBuffer.allocate(2 * Long.BYTES).putLong(raft.getTerm()).putLong(raft.getCommitIndex()),
                    ByteBuffer::array, member, true);
        }
    }

    private void received(long term, long index) {
        if (term == raft.getTerm() && raft.knownLeader() != null && !raft.isEnding()) {
            noticedIndex = term == noticedTerm ? Math.max(noticedIndex, index) : index;
            noticedTerm = term;
            raft.peers().noteLeaderCommitIndex(index);
            commitNoticed();
        }
    }

    /** Commits and applies the entries of this member's log that the latest notice covers. */
    void commitNoticed() {
        Indexed<RaftLogEntry> last = raft.getLogWriter().getLastEntry();
        if (last == null || last.entry().term() != noticedTerm || noticedTerm != raft.getTerm()
                || raft.getRole() == RaftServer.Role.INACTIVE) {
            return;
        }
        long index = Math.min(noticedIndex, last.index());
        if (index > raft.getCommitIndex()) {
            // A member that has just started is ready when it has applied the leader's index, not its own last.
            raft.setFirstCommitIndex(raft.peers().leaderCommitIndex());
            raft.setCommitIndex(index);
            raft.getServiceManager().applyAll(index);
        }
    }
}
