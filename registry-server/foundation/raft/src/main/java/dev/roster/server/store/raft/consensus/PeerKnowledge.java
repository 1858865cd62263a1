package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** What this member has heard from leaders, and which other members count toward a majority. Thread-safe. */
public final class PeerKnowledge {

    private final BooleanSupplier leads;
    private final AtomicLong leaderCommitIndex = new AtomicLong();
    private final AtomicLong snapshotPieces = new AtomicLong();
    private final AtomicBoolean leaderHeard = new AtomicBoolean();
    private final Set<MemberId> abstaining = ConcurrentHashMap.newKeySet();
    private volatile Set<String> diverged = Set.of();

    PeerKnowledge(BooleanSupplier leads) {
        this.leads = leads;
    }

    /** Returns the highest commit index that a leader has sent, also in a rejected append. */
    public long leaderCommitIndex() {
        return leaderCommitIndex.get();
    }

    public void noteLeaderCommitIndex(long index) {
        leaderCommitIndex.accumulateAndGet(index, Math::max);
        leaderHeard.set(true);
    }

    /** Tells whether this member leads, or has heard a leader since the last call. A learner never forgets a silent one. */
    public boolean hasHeardLeader() {
        return leaderHeard.getAndSet(false) || leads.getAsBoolean();
    }

    /** Returns how many pieces of snapshots leaders have sent since the start. */
    public long snapshotPiecesReceived() {
        return snapshotPieces.get();
    }

    public void noteSnapshotPiece() {
        snapshotPieces.incrementAndGet();
        leaderHeard.set(true);
    }

    /** Records whether another member acknowledges what it was sent, or abstains. */
    void noteCounts(MemberId member, boolean counts) {
        if (counts) {
            abstaining.remove(member);
        } else {
            abstaining.add(member);
        }
    }

    /** Returns whether another member's log counts toward a majority, as far as this leader knows. */
    public boolean counts(MemberId member) {
        return !abstaining.contains(member) && !hasDiverged(member);
    }

    public void noteDiverged(Set<String> members) {
        diverged = members;
    }

    public boolean hasDiverged(MemberId member) {
        return diverged.contains(member.id());
    }
}
