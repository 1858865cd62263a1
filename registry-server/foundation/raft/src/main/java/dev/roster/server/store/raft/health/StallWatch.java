package dev.roster.server.store.raft.health;

import dev.roster.server.store.Blocked;
import dev.roster.server.store.raft.consensus.ReplicationState;
import dev.roster.server.store.raft.membership.StallRelay.Report;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds members whose replication has stalled: they stay behind the leader's commit index without progress, cannot
 * call the leader, or their Raft thread is blocked.
 *
 * <p>Each member judges itself, which decides its readiness. It cannot rely on appends alone for that, since they may
 * be what is missing, and a learner has no election timer that would make it forget a silent leader. So it also asks
 * the leader, and is stalled when that does not respond. The leader judges the others by their acknowledgements, and
 * its responses carry the result to every member.
 *
 * <p>{@link #look} is for one thread, the rest for any.
 */
public final class StallWatch {

    private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);

    public static final Duration STALLED_AFTER = Blocked.STALLED.after();

    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

    private final String self;
    private final Supplier<ReplicationState> replication;
    private final Supplier<CompletableFuture<Report>> askLeader;
    private final Supplier<Duration> blockedFor;
    private final LongSupplier nanoTime;
    private final ProgressTimer own = new ProgressTimer();
    private final Map<String, ProgressTimer> followers = new HashMap<>();
    private long lookedAt;
    private long term;
    private long leaderCommitIndex;
    private @Nullable String leader;

    /** When the leader changed or this process resumed, so that the leader has had no time to respond. */
    private long activeAt;
    private boolean selfStalled;
    private volatile @Nullable Response response;
    private volatile Report report = Report.EMPTY;

    private record Response(long term, long at, Report report) {}

    /** Measures for how long a member has been seen behind at the same position. */
    private static final class ProgressTimer {
        private @Nullable Object position;
        private boolean wasBehind;
        private long since;

        boolean hasMovedTo(Object present) {
            return !present.equals(position);
        }

        boolean isStalled(long now, boolean behind, Object present) {
            if (!behind || !wasBehind || hasMovedTo(present)) {
                since = now;
            }
            wasBehind = behind;
            position = present;
            return isOver(now - since);
        }
    }

    public StallWatch(String self, Supplier<ReplicationState> replication,
            Supplier<CompletableFuture<Report>> askLeader,
            Supplier<Duration> blockedFor, LongSupplier nanoTime) {
        this.blockedFor = blockedFor;
        this.self = self;
        this.replication = replication;
        this.askLeader = askLeader;
        this.nanoTime = nanoTime;
        this.lookedAt = nanoTime.getAsLong();
        this.activeAt = lookedAt;
    }

    /** Returns the stalled members as of the last look: this one by its own judgement, the others by the leader's. */
    public Set<String> stalled() {
        return report.stalled();
    }

    /** Returns the result of the last look, which this member responds with while it leads. */
    public Report report() {
        return report;
    }

    /** Runs a check, at most once per interval. */
    public void look() {
        long now = nanoTime.getAsLong();
        if (now - lookedAt < LOOK_INTERVAL.toNanos()) {
            return;
        }
        boolean wasPaused = now - lookedAt > 2 * LOOK_INTERVAL.toNanos();
        lookedAt = now;
        if (wasPaused) {
            activeAt = now;
        }
        ReplicationState state = replication.get();
        if (state.term() != term || !Objects.equals(state.leader(), leader)) {
            term = state.term();
            leader = state.leader();
            activeAt = now;
            followers.clear();
        }
        boolean leads = self.equals(leader);
        if (leader != null && !leads) {
            var _ = askLeader.get()
                    .thenAccept(said -> response = new Response(state.term(), nanoTime.getAsLong(), said));
        }
        Response last = response;
        Report recent = last != null && last.term == term && !isOver(now - last.at) ? last.report : null;
        Set<String> stalled = leads ? stalledFollowers(state, now) : new HashSet<>();
        if (leader != null && !leads && recent != null) {
            stalled.addAll(recent.stalled());
            stalled.remove(self);
        }
        leaderCommitIndex = Math.max(leaderCommitIndex,
                Math.max(state.leaderCommitIndex(), recent == null ? 0 : recent.commitIndex()));
        judgeSelf(state, recent != null, now);
        if (selfStalled) {
            stalled.add(self);
        }
        Set<String> silent = leads ? state.silentReplicas() : recent == null ? Set.of() : recent.silentReplicas();
        report = new Report(state.commitIndex(), Set.copyOf(stalled), silent);
    }

    private Set<String> stalledFollowers(ReplicationState state, long now) {
        followers.keySet().retainAll(state.followers().keySet());
        Set<String> stalled = new HashSet<>();
        state.followers().forEach((member, follower) -> {
            if (followers.computeIfAbsent(member, _ -> new ProgressTimer()).isStalled(now,
                    follower.matchIndex() < state.commitIndex(), follower)) {
                stalled.add(member);
            }
        });
        return stalled;
    }

    private void judgeSelf(ReplicationState state, boolean leaderResponds, long now) {
        List<Long> position = List.of(state.commitIndex(), state.lastApplied(), state.snapshotPieces());
        // One entry may take long to apply; ApplyWatch limits that.
        boolean waits = !self.equals(leader) && state.lastApplied() >= state.commitIndex();
        boolean behind = own.isStalled(now, waits && state.commitIndex() < leaderCommitIndex, position);
        // Entries that arrive prove nothing here: writes and keep-alives need this member's own connection.
        boolean cutOff = leader != null && !self.equals(leader) && !leaderResponds && isOver(now - activeAt);
        boolean blocked = isOver(blockedFor.get().toNanos());
        if (selfStalled && !behind && !cutOff && !blocked) {
            selfStalled = false;
            LOG.info("{} is no longer stalled, at entry {}", self, state.commitIndex());
        } else if (!selfStalled && blocked) {
            selfStalled = true;
            LOG.error("{} is stalled: its Raft thread has been blocked for {} s. Check its disk", self,
                    STALLED_AFTER.toSeconds());
        } else if (!selfStalled && leader != null && (behind || cutOff)) {
            // Without a leader the member is not ready anyway, and has logged that.
            selfStalled = true;
            LOG.error("{} is stalled and not ready: {} for {} s. Reads here may be stale", self, behind
                    ? "the leader " + leader + " has committed entry " + leaderCommitIndex + ", and it has stayed at "
                            + state.commitIndex()
                    : "the leader " + leader + " has not responded to it", STALLED_AFTER.toSeconds());
        }
    }

    private static boolean isOver(long nanos) {
        return nanos >= STALLED_AFTER.toNanos();
    }
}
