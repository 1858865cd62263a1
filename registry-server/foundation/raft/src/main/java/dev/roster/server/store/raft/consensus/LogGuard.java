package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.log.GuardedLogWriter;
import dev.roster.server.store.raft.log.SegmentFile;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.session.RaftSession;
import io.atomix.protocols.raft.storage.log.entry.CommandEntry;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;

/**
 * Syncs the log, and keeps the rest of a member's state consistent with appends and truncations. For the Raft thread, except
 * {@link #lastBatch}. Atomix's constructor already needs it, so it takes its collaborators from the context on each use.
 */
final class LogGuard implements GuardedLogWriter.Log {

    private final DurableRaftContext raft;
    private long syncedIndex;
    private long lastSegment;
    private boolean syncQueued;
    private volatile Appended lastBatch = new Appended(ReadIndex.UNKNOWN, 0);

    LogGuard(DurableRaftContext raft) {
        this.raft = raft;
    }

    /** Syncs the log unless that entry is on disk already. */
    void syncUpTo(long index) {
        if (index > syncedIndex) {
            sync();
        }
    }

    /** Syncs the log unless nothing was appended since the last sync. */
    void sync() {
        Indexed<RaftLogEntry> last = raft.getLogWriter().getLastEntry();
        if (last != null && last.index() > syncedIndex) {
            try {
                long began = System.nanoTime();
                raft.metrics().recordSync(raft.memberLog()::sync);
                raft.syncs().add(System.nanoTime() - began);
                if (raft.memberLog().hasSegmentAfter(lastSegment)) {
                    // Syncing a new file does not sync its directory entry.
                    MemberDirectory.syncDirectory(raft.getStorage().directory().toPath());
                    lastSegment = last.index();
                }
                raft.mark().raise(last.index(), last.entry().term());
            } catch (RuntimeException | Error e) {
                // After a failed sync the kernel may have dropped the pages: what was written can't be trusted any more.
                raft.fatal().fatal("The log could not be synced to disk. Check the disk, then start again.", e);
                throw e;
            }
            syncedIndex = last.index();
        }
    }

    /** The position of a batch that this member appended as the leader. */
    record Appended(long term, long index) {}

    Appended lastBatch() {
        return lastBatch;
    }

    /**
     * Returns whether committed entries would be lost. Entries covered by a snapshot may be dropped: this log may lack
     * them or hold different ones.
     *
     * @param last the last entry that stays in the log
     * @param snapshot the last entry that the snapshot covers
     */
    static boolean dropsCommitted(long last, long snapshot, long committed) {
        return Math.max(last, snapshot) < committed;
    }

    @Override
    public long firstIndex() {
        return raft.memberLog().firstIndex();
    }

    @Override
    public boolean mayBeCut() {
        return !raft.becomesLearner();
    }

    @Override
    public void beforeCut(long index) {
        if (dropsCommitted(index, raft.snapshots().boundary().index(), raft.getCommitIndex())) {
            IllegalStateException e = new IllegalStateException(
                    "entries after " + index + " were to be cut off, up to " + raft.getCommitIndex()
                            + " are committed");
            raft.fatal().fatal("A leader asked this member to drop committed entries. Nothing was dropped. "
                    + MemberStartException.TAKE_STATE_ANEW, e);
            throw e;
        }
        try {
            raft.mark().lower(index, 0);
        } catch (RuntimeException e) {
            failed(e);
            throw e;
        }
    }

    @Override
    public void afterCut(long index) {
        syncedIndex = Math.min(syncedIndex, index);
        raft.memberLog().cutAfter(index);
        raft.configuration().cutAfter(index);
        String name = raft.getStorage().prefix();
        SegmentFile.holding(raft.getStorage().directory().toPath(), name, index + 1)
                .ifPresent(file -> SegmentFile.read(file).eraseAfter(index));
        MemberDirectory.syncDirectory(raft.getStorage().directory().toPath());
        lastSegment = 0;
    }

    @Override
    public GuardedLogWriter.End end() {
        return raft.memberLog().end();
    }

    @Override
    public void appended(Indexed<RaftLogEntry> entry) {
        raft.configuration().appended(entry);
        // Atomix changes the members in a leader's list in place, so that entry is read from the file.
        if (!(entry.entry() instanceof ConfigurationEntry)) {
            raft.memberLog().tail().add(entry);
        }
        if (raft.getRole() == RaftServer.Role.LEADER && entry.entry() instanceof CommandEntry command) {
            RaftSession session = raft.getSessions().getSession(command.session());
            if (session != null) {
                raft.notices().awaitedBy(session.memberId(), entry.index());
            }
            lastBatch = new Appended(entry.entry().term(), entry.index());
        }
        if (raft.getRole() == RaftServer.Role.LEADER && !syncQueued
                && !raft.getCluster().getRemoteMemberStates().isEmpty()) {
            // Atomix has yet to queue the task that sends the entry. Queued twice, the sync runs after that task,
            // in parallel with the followers' syncs.
            syncQueued = true;
            raft.getThreadContext().execute(() -> raft.getThreadContext().execute(() -> {
                syncQueued = false;
                sync();
            }));
        }
    }

    @Override
    public void failed(RuntimeException cause) {
        raft.fatal().fatal("The log could not be written. Check the disk, then start again.", cause);
    }
}
