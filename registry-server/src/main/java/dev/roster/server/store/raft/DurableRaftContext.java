package dev.roster.server.store.raft;

import dev.roster.server.store.raft.RaftNode.PersistentState;
import dev.roster.server.store.raft.SyncedSnapshotStore.Boundary;
import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.PrimitiveTypeRegistry;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.session.RaftSessionRegistry;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.RaftLogWriter;
import io.atomix.protocols.raft.storage.log.entry.CommandEntry;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalReader;
import io.atomix.utils.concurrent.ThreadContextFactory;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Raft state that is on disk before anybody is told.
 *
 * <p>Guards these defects of Atomix 3.1.12: {@code withFlushOnCommit} never reaches the journal, so the commit index is
 * raised here only after the log is synced (on a leader this precedes every acknowledgement, because commands are completed
 * by the commit index); followers answer appends before they are synced, for which {@link FollowerGuard} calls
 * {@link #syncLog}; the vote of a term is forgotten when a leader is found, for which the {@link VoteLedger} remembers; for
 * what it forgets when it cuts the log there is the {@link GuardedLogWriter}, for the end of the log the
 * {@link HighWaterMark}, for snapshots the {@link SyncedSnapshotStore}, for the order of commands {@link SequencedSessions}.
 *
 * <p>Used by the Raft thread only, but for the constructor and what a {@link ReadIndex} asks. Atomix's constructor already asks for log and writer, so that
 * these are made when they are first asked for.
 */
final class DurableRaftContext extends RaftContext implements ReadIndex.State {

    private final VoteLedger votes;
    private final NonVotingRecovery abstention;
    private final HighWaterMark mark;
    private final ActiveConfiguration configuration;
    private final LogMetrics metrics;
    private final FatalHandler fatal;
    private final SequencedSessions sequencedSessions;
    private final Set<MemberId> abstaining = ConcurrentHashMap.newKeySet();
    private @Nullable Indexed<RaftLogEntry> lastSynced;
    private volatile boolean ending;
    private volatile Appended lastBatch = new Appended(ReadIndex.UNKNOWN, 0);
    private final AtomicLong leaderCommitIndex = new AtomicLong();
    private final AtomicLong snapshotPieces = new AtomicLong();
    private final AtomicBoolean leaderHeard = new AtomicBoolean();
    private long lastSegment;
    private boolean becomingLearner;
    private @Nullable MemberLog log;
    private @Nullable GuardedLogWriter writer;
    private @Nullable RaftLogReader reader;
    private @Nullable SyncedSnapshotStore snapshots;

    DurableRaftContext(String name, MemberId member, ClusterMembershipService membership, RaftServerProtocol protocol,
            RaftStorage storage, PrimitiveTypeRegistry types, ThreadContextFactory threads,
            PersistentState state, LogMetrics metrics, FatalHandler fatal) {
        super(name, member, new MembershipWithoutEvents(membership), protocol, storage, types, threads, true);
        this.votes = state.votes();
        this.abstention = state.abstention();
        this.mark = state.mark();
        this.configuration = new ActiveConfiguration(this, state.configurations());
        this.metrics = metrics;
        this.fatal = fatal;
        this.sequencedSessions = new SequencedSessions(this, threads);
        // Atomix's file with the term has no checksum, and reads as term 0 when it is gone.
        Indexed<RaftLogEntry> last = getLogWriter().getLastEntry();
        setTerm(Math.max(votes.term(), last == null ? 0 : last.entry().term()));
    }

    @Override
    public RaftLog getLog() {
        return memberLog();
    }

    MemberLog memberLog() {
        if (log == null) {
            log = MemberLog.over(super.getLog());
        }
        return log;
    }

    /** Not asked for by Atomix's constructor. */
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

    SyncedSnapshotStore snapshots() {
        if (snapshots == null) {
            snapshots = new SyncedSnapshotStore(getStorage());
        }
        return snapshots;
    }

    @Override
    public RaftLogWriter getLogWriter() {
        if (writer == null) {
            writer = new GuardedLogWriter(super.getLogWriter(), new Guard());
        }
        return writer;
    }

    /** Tells whether the log has no entry: all of it is in a snapshot, or there was never any. */
    boolean isLogEmpty() {
        return getLogWriter().getLastEntry() == null;
    }

    /** Tells whether this member has ever taken part: it has entries, or a snapshot. */
    boolean hasData() {
        return !isLogEmpty() || snapshots().getCurrentSnapshot() != null;
    }

    /** Tells whether this member has applied what was committed when it started, and its state has what counts as applied. */
    boolean hasCaughtUp() {
        return getState() == State.READY && !snapshots().isToBeInstalled(getLastApplied());
    }

    /** Tells whether this member remembers a vote: then it has lost nothing, though it may have no entry yet. */
    boolean hasVoted() {
        return votes.term() > 0;
    }

    /**
     * Discards the log unless it has the last entry of the snapshot, or begins right after it (Raft §7). Such a log may have
     * entries that were never committed, which this member would replicate as a leader.
     */
    void beginLogBehindSnapshot() {
        Boundary snapshot = snapshots().boundary();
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

    /** Only a follower's election timer asks, and stops for good unless this is 0 or the member has caught up. */
    @Override
    public long getFirstCommitIndex() {
        return 0;
    }

    /** A member that becomes a learner keeps its log. Atomix cuts it at the commit index, which is 0 after a start. */
    @Override
    public void transition(RaftServer.Role role) {
        becomingLearner = role == RaftServer.Role.PASSIVE;
        try {
            super.transition(role);
        } finally {
            becomingLearner = false;
        }
    }

    ActiveConfiguration configuration() {
        return configuration;
    }

    NonVotingRecovery abstention() {
        return abstention;
    }

    /** Gives the vote back to a member that had lost its data, once that is safe. To be called when a leader's word is taken. */
    void regainVote(AppendRequest request) {
        if (abstention.isOn() && abstention.mayEnd()) {
            remember(() -> {
                if (votes.term() < request.term()) {
                    // Whatever it had voted in this term before, the leader has it now.
                    votes.record(request.term(), request.leader().id());
                }
                abstention.end();
            });
        }
    }

    /** Returns the highest commit index that a leader has sent, also in a rejected append. For any thread. */
    long leaderCommitIndex() {
        return leaderCommitIndex.get();
    }

    void noteLeaderCommitIndex(long index) {
        leaderCommitIndex.accumulateAndGet(index, Math::max);
        leaderHeard.set(true);
    }

    /** Tells whether this member leads, or has heard a leader since the last call. A learner never forgets a silent one. */
    boolean hasHeardLeader() {
        return leaderHeard.getAndSet(false) || isLeader();
    }

    /** Returns how many pieces of snapshots leaders have sent since the start. For any thread. */
    long snapshotPiecesReceived() {
        return snapshotPieces.get();
    }

    void noteSnapshotPiece() {
        snapshotPieces.incrementAndGet();
        leaderHeard.set(true);
    }

    /** Notes whether another member says that it has what it was sent, or abstains. */
    void noteCounts(MemberId member, boolean counts) {
        if (counts) {
            abstaining.remove(member);
        } else {
            abstaining.add(member);
        }
    }

    /** Tells whether what another member has counts, as far as this one, which leads, has heard. */
    boolean counts(MemberId member) {
        return !abstaining.contains(member);
    }

    /**
     * Syncs the log unless nothing was appended since the last time. Every append, also one after a truncation, makes a new
     * last entry object, so that its identity tells.
     */
    void syncLog() {
        Indexed<RaftLogEntry> last = getLogWriter().getLastEntry();
        if (last != null && last != lastSynced) {
            try {
                metrics.recordSync(getLogWriter()::flush);
                if (memberLog().hasSegmentAfter(lastSegment)) {
                    // The name of a new file is in no file that was synced.
                    MemberDirectory.syncDirectory(getStorage().directory().toPath());
                    lastSegment = last.index();
                }
                mark.raise(last.index(), last.entry().term());
            } catch (RuntimeException | Error e) {
                // After a failed sync the kernel may have dropped the pages: what was written can't be trusted any more.
                fatal.fatal("The log could not be synced to disk. Check the disk, then start again.", e);
                throw e;
            }
            lastSynced = last;
        }
    }

    /**
     * Takes no entries of a leader any more. Atomix interrupts its threads when it closes, and who is interrupted while he
     * writes leaves a closed file and a stack trace.
     */
    void end() {
        ending = true;
    }

    boolean isEnding() {
        return ending;
    }

    @Override
    public void close() {
        super.close();
        mark.close();
    }

    /** Returns the index of the list of members that this member goes by, 0 unless it knows that it is committed. */
    long committedListIndex() {
        Configuration list = getCluster().getConfiguration();
        return list == null || list.index() > getCommitIndex() ? 0 : list.index();
    }

    /** Where a batch stands that this member has appended as the leader. */
    private record Appended(long term, long index) {}

    @Override
    public @Nullable MemberId knownLeader() {
        RaftMember leader = getLeader();
        return leader == null ? null : leader.memberId();
    }

    @Override
    public long vouchedTerm() {
        return abstention.isOn() ? ReadIndex.UNKNOWN : getTerm();
    }

    @Override
    public boolean isWorthAsking(MemberId member) {
        RaftMemberContext known = getCluster().getMemberState(member);
        return known != null && known.getFailureCount() == 0;
    }

    @Override
    public ReadIndex.@Nullable Leadership leadership() {
        Appended last = lastBatch;
        Configuration list = getCluster().getConfiguration();
        if (getRole() != RaftServer.Role.LEADER || list == null
                || list.index() > Math.min(getCommitIndex(), last.index()) || last.term() != getTerm()) {
            return null;
        }
        return new ReadIndex.Leadership(last.term(), last.index(), list.members().stream()
                .filter(member -> member.getType() == RaftMember.Type.ACTIVE).map(RaftMember::memberId).toList());
    }

    /** Ceases to lead, or to stand for election, if another member has a later term. On the Raft thread. */
    void giveWay(long term) {
        if (term > getTerm() && (getRole() == RaftServer.Role.LEADER || getRole() == RaftServer.Role.CANDIDATE)) {
            setTerm(term);
            transition(RaftServer.Role.FOLLOWER);
        }
    }

    /** Moves on to a later term, as a follower if this member leads or campaigns. */
    void adoptTerm(long term) {
        giveWay(term);
        setTerm(term);
    }

    /**
     * Tells whether committed entries would be lost. A snapshot may stand for some that this log lacks, or has others for: those
     * may go.
     *
     * @param last the last entry that stays in the log
     * @param snapshot the last entry that the snapshot stands for
     */
    static boolean dropsCommitted(long last, long snapshot, long committed) {
        return Math.max(last, snapshot) < committed;
    }

    /** What cutting the log means for the rest of this member. */
    private final class Guard implements GuardedLogWriter.Log {

        @Override
        public long firstIndex() {
            return memberLog().firstIndex();
        }

        @Override
        public boolean mayBeCut() {
            return !becomingLearner;
        }

        @Override
        public void beforeCut(long index) {
            if (dropsCommitted(index, snapshots().boundary().index(), getCommitIndex())) {
                IllegalStateException e = new IllegalStateException(
                        "entries after " + index + " were to be cut off, up to " + getCommitIndex() + " are committed");
                fatal.fatal("A leader asked this member to drop committed entries. Nothing was dropped. "
                        + MemberStartException.TAKE_STATE_ANEW, e);
                throw e;
            }
            try {
                mark.lower(index, 0);
            } catch (RuntimeException e) {
                failed(e);
                throw e;
            }
        }

        @Override
        public void afterCut(long index) {
            memberLog().cutAfter(index);
            configuration.cutAfter(index);
            String name = getStorage().prefix();
            SegmentFile.holding(getStorage().directory().toPath(), name, index + 1)
                    .ifPresent(file -> SegmentFile.read(file).eraseAfter(index));
            MemberDirectory.syncDirectory(getStorage().directory().toPath());
            lastSegment = 0;
        }

        @Override
        public GuardedLogWriter.End end() {
            return memberLog().end();
        }

        @Override
        public void appended(Indexed<RaftLogEntry> entry) {
            configuration.appended(entry);
            // Atomix changes the members in a leader's list in place, so that entry is read from the file.
            if (!(entry.entry() instanceof ConfigurationEntry)) {
                memberLog().tail().add(entry);
            }
            if (getRole() == RaftServer.Role.LEADER && entry.entry() instanceof CommandEntry) {
                lastBatch = new Appended(entry.entry().term(), entry.index());
            }
            if (getRole() == RaftServer.Role.LEADER && !getCluster().getRemoteMemberStates().isEmpty()) {
                // Once it is on its way to the others: they and this member sync it at the same time.
                getThreadContext().execute(DurableRaftContext.this::syncLog);
            }
        }

        @Override
        public void failed(RuntimeException cause) {
            fatal.fatal("The log could not be written. Check the disk, then start again.", cause);
        }
    }

    @Override
    public long setCommitIndex(long commitIndex) {
        if (commitIndex <= getCommitIndex()) {
            return super.setCommitIndex(commitIndex);
        }
        syncLog();
        long previous = super.setCommitIndex(commitIndex);
        CommitAnnouncement.send(this);
        return previous;
    }

    @Override
    public void setLastVotedFor(MemberId candidate) {
        remember(() -> {
            votes.record(getTerm(), candidate.id());
            super.setLastVotedFor(candidate);
        });
    }

    /** Votes in the present term, also for a member that is not on the list, which Atomix would refuse. Durable. */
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

    /** Writes what must not be forgotten. Atomix logs that it could not, and goes on without its timers. */
    void remember(Runnable write) {
        try {
            write.run();
        } catch (RuntimeException e) {
            if (e.getCause() instanceof IOException) {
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
