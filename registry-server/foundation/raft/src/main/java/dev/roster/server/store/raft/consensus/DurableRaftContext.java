package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.PrivateField;
import dev.roster.server.store.raft.disk.Divergence;
import dev.roster.server.store.raft.disk.NonVotingRecovery;
import dev.roster.server.store.raft.disk.RecentSyncs;
import dev.roster.server.store.raft.disk.VoteLedger;
import dev.roster.server.store.raft.log.GuardedLogWriter;
import dev.roster.server.store.raft.log.HighWaterMark;
import dev.roster.server.store.raft.log.MemberLog;
import dev.roster.server.store.raft.snapshot.SyncedSnapshotStore;
import dev.roster.server.store.raft.snapshot.SyncedSnapshotStore.Boundary;
import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.PrimitiveTypeRegistry;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.impl.RaftServiceManager;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.session.RaftSessionRegistry;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.RaftLogWriter;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalReader;
import io.atomix.utils.concurrent.SingleThreadContext;
import io.atomix.utils.concurrent.ThreadContextFactory;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Raft state that is synced to disk before other members or clients learn of it.
 *
 * <p>Guards against these defects of Atomix 3.1.12. {@code withFlushOnCommit} never reaches the journal, so the commit
 * index is raised only after the log is synced (on a leader before any acknowledgement, since the commit index
 * completes commands). Followers respond to appends before syncing, so {@link FollowerGuard} calls {@link LogGuard#sync}. A
 * term's vote is forgotten once a leader is found, so the {@link VoteLedger} keeps it. See also
 * {@link GuardedLogWriter} (truncation), {@link HighWaterMark} (end of the log), {@link SyncedSnapshotStore}
 * (snapshots) and {@link SequencedSessions} (order of commands).
 *
 * <p>Used by the Raft thread only, except for the constructor and the calls of a {@link ReadIndexState}. The log and its
 * writer are created lazily, because Atomix's constructor already needs them.
 */
public final class DurableRaftContext extends RaftContext {

    private static final PrivateField EXECUTOR = new PrivateField(SingleThreadContext.class, "executor");

    private final VoteLedger votes;
    private final NonVotingRecovery abstention;
    private final HighWaterMark mark;
    private final HighWaterMark committedMark;
    private final CommittedHistory history;
    private final Divergence divergence;
    private final RecentSyncs syncs = new RecentSyncs();
    private final ActiveConfiguration configuration;
    private final LogMetrics metrics;
    private final FatalHandler fatal;
    private final ThreadContextFactory threads;
    private final SequencedSessions sequencedSessions;
    private final CommitNotices notices = new CommitNotices(this, System::nanoTime);
    private final PeerKnowledge peers = new PeerKnowledge(this::isLeader);
    private Runnable commitListener = () -> {};
    private volatile boolean ending;
    private RaftServer.@Nullable Role becoming;
    private final ElectionTiming timing = new ElectionTiming();
    private @Nullable ApplyGuard applies;
    private @Nullable MemberLog log;
    private @Nullable LogGuard guard;
    private @Nullable GuardedLogWriter writer;
    private @Nullable RaftLogReader reader;
    private @Nullable SyncedSnapshotStore snapshots;

    public DurableRaftContext(String name, MemberId member, ClusterMembershipService membership,
            RaftServerProtocol protocol,
            RaftStorage storage, PrimitiveTypeRegistry types, ThreadContextFactory threads,
            PersistentState state, LogMetrics metrics, FatalHandler fatal) {
        super(name, member, new MembershipWithoutEvents(membership), protocol, storage, types, threads, true);
        this.votes = state.votes();
        this.abstention = state.abstention();
        this.mark = state.mark();
        this.committedMark = state.committed();
        this.history = new CommittedHistory(this, committedMark, state.terms());
        this.divergence = state.divergence();
        this.configuration = new ActiveConfiguration(this, state.configurations());
        this.metrics = metrics;
        this.fatal = fatal;
        this.threads = threads;
        this.sequencedSessions = new SequencedSessions(this, threads);
        if (EXECUTOR.get(getThreadContext()) instanceof ScheduledThreadPoolExecutor executor) {
            // Each append cancels the election timer, which would still wake the thread when it is due.
            executor.setRemoveOnCancelPolicy(true);
        }
        // Atomix's file with the term has no checksum, and reads as term 0 when it is gone.
        Indexed<RaftLogEntry> last = getLogWriter().getLastEntry();
        setTerm(Math.max(votes.term(), last == null ? 0 : last.entry().term()));
    }

    @Override
    public RaftLog getLog() {
        return memberLog();
    }

    public MemberLog memberLog() {
        if (log == null) {
            log = MemberLog.over(super.getLog(), this::readFailed);
        }
        return log;
    }

    /** Has {@link ApplyGuard} apply the entries. Call before the member joins. */
    public void guardApplies(AppliedIndex state) {
        applies = new ApplyGuard(this, super.getServiceManager().executor(), threads, state, fatal);
    }

    @Override
    public RaftServiceManager getServiceManager() {
        return applies == null ? super.getServiceManager() : applies;
    }

    /** Atomix would log the error, and never apply or send an entry again. Its constructor already reads the log. */
    private void readFailed(RuntimeException cause) {
        if (fatal != null) {
            fatal.fatal("The log could not be read. " + MemberStartException.CHECK_THE_DISK, cause);
        }
    }

    /** Not called by Atomix's constructor. */
    @Override
    public RaftSessionRegistry getSessions() {
        return sequencedSessions;
    }

    @Override
    public SnapshotStore getSnapshotStore() {
        return snapshots();
    }

    @Override
    public RaftLogReader getLogReader() {
        if (reader == null) {
            reader = getLog().openReader(1, JournalReader.Mode.ALL);
        }
        return reader;
    }

    public SyncedSnapshotStore snapshots() {
        if (snapshots == null) {
            snapshots = new SyncedSnapshotStore(getStorage());
        }
        return snapshots;
    }

    @Override
    public RaftLogWriter getLogWriter() {
        if (writer == null) {
            writer = new GuardedLogWriter(super.getLogWriter(), logGuard());
        }
        return writer;
    }

    LogGuard logGuard() {
        if (guard == null) {
            guard = new LogGuard(this);
        }
        return guard;
    }

    /** Tells whether the log has no entry: all of it is in a snapshot, or there was never any. */
    public boolean isLogEmpty() {
        return getLogWriter().getLastEntry() == null;
    }

    /** Returns whether this member has log entries or a snapshot. */
    public boolean hasData() {
        return !isLogEmpty() || snapshots().getCurrentSnapshot() != null;
    }

    /** Returns whether everything committed at this member's start is applied, with no snapshot left to install. */
    public boolean hasCaughtUp() {
        return getState() == State.READY && !snapshots().isToBeInstalled(getLastApplied());
    }

    /** Returns whether no entry is committed after a received snapshot. Atomix installs it only with the next entry. */
    public boolean needsEntryAfterSnapshot() {
        return getCommitIndex() > 0 && snapshots().isToBeInstalled(getCommitIndex());
    }

    /** Returns whether a vote is persisted. If so, this member has lost no data, even if it has no entry yet. */
    public boolean hasVoted() {
        return votes.term() > 0;
    }

    /**
     * Discards the log unless it has the last entry of the snapshot, or begins right after it (Raft §7). Such a log may have
     * entries that were never committed, which this member would replicate as a leader.
     */
    public void beginLogBehindSnapshot() {
        Boundary snapshot = snapshots().boundary();
        // The log may be empty, and the file with the term gone.
        setTerm(snapshot.term());
        long first = memberLog().firstIndex();
        if (snapshot.index() < first) {
            return;
        }
        if (snapshot.index() <= memberLog().lastIndex()) {
            getLogReader().reset(snapshot.index());
            if (getLogReader().next().entry().term() == snapshot.term()) {
                return;
            }
        }
        getLogWriter().truncate(Math.max(getCommitIndex(), first - 1));
        getLogWriter().reset(snapshot.index() + 1);
    }

    /** Only a follower's election timer calls this, and stops permanently unless it is 0 or the member caught up. */
    @Override
    public long getFirstCommitIndex() {
        return 0;
    }

    /** A member that becomes a learner keeps its log. Atomix cuts it at the commit index, which is 0 after a start. */
    @Override
    public void transition(RaftServer.Role role) {
        RaftServer.Role outer = becoming;
        becoming = role;
        try {
            super.transition(role);
        } finally {
            becoming = outer;
        }
    }

    /** A leader keeps the timeout that it had as a candidate, and steps down after two of them without a majority. */
    @Override
    public Duration getElectionTimeout() {
        RaftServer.Role role = becoming == null ? getRole() : becoming;
        return role == RaftServer.Role.CANDIDATE || becoming == RaftServer.Role.LEADER
                ? timing.timeoutOfCandidate(super.getElectionTimeout())
                : super.getElectionTimeout();
    }

    public ElectionTiming timing() {
        return timing;
    }

    /** Steps down, and leaves the next election to the others. */
    public void stepDown() {
        if (isLeader()) {
            timing.rest(getThreadContext(), super.getElectionTimeout());
            transition(RaftServer.Role.FOLLOWER);
            setLeader(null);
        }
    }

    /** Takes this member out of Raft permanently; see {@link Divergence}. */
    public void diverge(String cause) {
        if (!divergence.isOn()) {
            end();
            remember(() -> divergence.begin(cause));
            if (getRole() == RaftServer.Role.LEADER || getRole() == RaftServer.Role.CANDIDATE) {
                transition(RaftServer.Role.FOLLOWER);
            }
            setLeader(null);
        }
    }

    public Divergence divergence() {
        return divergence;
    }

    public CommittedHistory history() {
        return history;
    }

    public RecentSyncs syncs() {
        return syncs;
    }

    public PeerKnowledge peers() {
        return peers;
    }

    HighWaterMark mark() {
        return mark;
    }

    LogMetrics metrics() {
        return metrics;
    }

    FatalHandler fatal() {
        return fatal;
    }

    boolean becomesLearner() {
        return becoming == RaftServer.Role.PASSIVE;
    }

    public CommitNotices notices() {
        return notices;
    }

    /** Sets the listener that runs when this member, as the leader, raises the commit index. */
    void onCommit(Runnable listener) {
        commitListener = listener;
    }

    public ActiveConfiguration configuration() {
        return configuration;
    }

    public NonVotingRecovery abstention() {
        return abstention;
    }

    /** Restores the vote of a member that lost its data, once that is safe. Call after accepting a leader's append. */
    void regainVote(AppendRequest request) {
        if (abstention.isOn() && abstention.mayEnd()) {
            remember(() -> {
                if (votes.term() < request.term()) {
                    // Any lost vote in this term now counts as a vote for the leader.
                    votes.record(request.term(), request.leader().id());
                }
                abstention.end();
            });
        }
    }

    /**
     * Stops accepting entries from a leader. Atomix interrupts its threads when it closes, and an interrupted write
     * leaves a closed file and a stack trace.
     */
    public void end() {
        ending = true;
    }

    public boolean isEnding() {
        return ending;
    }

    @Override
    public void close() {
        super.close();
        mark.close();
        committedMark.close();
    }

    /** Returns the index of the active member list, or 0 unless it is known to be committed. */
    public long committedListIndex() {
        Configuration list = getCluster().getConfiguration();
        return list == null || list.index() > getCommitIndex() ? 0 : list.index();
    }

    public @Nullable MemberId knownLeader() {
        RaftMember leader = getLeader();
        return leader == null ? null : leader.memberId();
    }

    /** Steps down as leader or candidate if another member has a later term. Call on the Raft thread. */
    void giveWay(long term) {
        if (term > getTerm() && (getRole() == RaftServer.Role.LEADER || getRole() == RaftServer.Role.CANDIDATE)) {
            setTerm(term);
            transition(RaftServer.Role.FOLLOWER);
        }
    }

    /** Moves on to a later term, as a follower if this member leads or campaigns. */
    public void adoptTerm(long term) {
        giveWay(term);
        setTerm(term);
    }

    @Override
    public long setCommitIndex(long commitIndex) {
        if (commitIndex <= getCommitIndex()) {
            return super.setCommitIndex(commitIndex);
        }
        logGuard().syncUpTo(commitIndex);
        // Atomix stores a member list when it is committed.
        long previous = remembered(() -> super.setCommitIndex(commitIndex));
        if (isLeader()) {
            commitListener.run();
            notices.committed();
        }
        return previous;
    }

    @Override
    public void setLastVotedFor(MemberId candidate) {
        // Not in Atomix's file too: nothing reads it there, and it would cost another sync.
        long began = System.nanoTime();
        recordVote(candidate);
        timing.voteStored(System.nanoTime() - began);
    }

    /** Votes in the present term. Durable on return. */
    void recordVote(MemberId candidate) {
        remember(() -> votes.record(getTerm(), candidate.id()));
    }

    @Override
    public void setTerm(long term) {
        remember(() -> super.setTerm(term));
    }

    @Override
    public void setLeader(@Nullable MemberId leader) {
        remember(() -> super.setLeader(leader));
    }

    /** Runs a write of persistent state and stops on I/O errors. Atomix would log them and go on without timers. */
    public void remember(Runnable write) {
        var _ = remembered(() -> {
            write.run();
            return true;
        });
    }

    /** Does the same for a write with a result. */
    <T> T remembered(Supplier<T> write) {
        try {
            return write.get();
        } catch (RuntimeException e) {
            if (MemberStartException.isDiskError(e)) {
                fatal.fatal("What this member has to remember could not be written. Check the disk, then start again.",
                        e);
            }
            throw e;
        }
    }

    @Override
    public @Nullable MemberId getLastVotedFor() {
        String candidate = votes.voteIn(getTerm());
        return candidate == null ? null : MemberId.from(candidate);
    }
}
