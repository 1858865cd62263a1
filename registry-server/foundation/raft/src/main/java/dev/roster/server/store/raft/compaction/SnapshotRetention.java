package dev.roster.server.store.raft.compaction;

import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.disk.DiskWatch;
import dev.roster.server.store.raft.snapshot.SnapshotHead;
import dev.roster.server.store.raft.snapshot.SnapshotManifest;
import dev.roster.server.store.raft.snapshot.StateFiles;
import io.atomix.storage.journal.JournalSegment;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which log segments and state files stay after a snapshot. A member that is catching up places a hold on its
 * position with every other member, since any of them may become the leader. Without holds, each new snapshot would make
 * it start over.
 *
 * <p>A hold is ignored once it would keep more log than twice the snapshot's size (at least 256 MiB), or when the disk
 * has no room for the next snapshot. Used by the Raft thread only.
 */
public final class SnapshotRetention {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRetention.class);

    /** Long enough for the holder to restart. */
    public static final Duration HOLD_TIME = Duration.ofMinutes(5);

    /** Segments retained before the snapshot, for members that were briefly unreachable, if the disk has room. */
    private static final int KEPT_SEGMENTS = 2;

    private static final int MIN_HELD_SEGMENTS = 16;

    /** The first check after a snapshot still sees the file that it has replaced. */
    private static final int SHORT_CHECKS = 2;

    private final DurableRaftContext raft;
    private final StateFiles files;
    private final LongSupplier nanoTime;
    private final Map<String, Hold> holds = new HashMap<>();
    private final Map<String, SnapshotManifest> kept = new TreeMap<>();

    /** The index of a snapshot whose compaction a hold has limited, or 0. */
    private long deferred;
    private int shortChecks;

    private record Hold(long index, long renewedAt) {}

    public SnapshotRetention(DurableRaftContext raft, StateFiles files, LongSupplier nanoTime) {
        this.raft = raft;
        this.files = files;
        this.nanoTime = nanoTime;
    }

    /** Keeps the log from an entry on, and the state file of that entry. Index 0 ends the member's hold. */
    void hold(String member, long index) {
        if (index == 0) {
            holds.remove(member);
        } else {
            holds.put(member, new Hold(index, nanoTime.getAsLong()));
        }
    }

    /** Deletes the log segments that a snapshot has replaced, except those that are held. */
    void compactLog(long snapshot) {
        List<Long> starts = raft.memberLog().segments().stream().map(JournalSegment::index)
                .filter(first -> first <= snapshot).toList();
        deferred = 0;
        int spare = files.hasRoomFor(DiskWatch.ENOUGH_BYTES / 2) ? KEPT_SEGMENTS : 0;
        if (starts.size() <= spare) {
            return;
        }
        long usual = starts.get(starts.size() - 1 - spare);
        long limit = Math.max(MIN_HELD_SEGMENTS,
                2 * raft.snapshots().totalSize() / raft.getStorage().maxLogSegmentSize());
        long earliest = starts.get((int) Math.max(0, starts.size() - 1 - limit));
        long first = held().filter(index -> index + 1 >= earliest).reduce(usual, Math::min);
        if (first < usual) {
            deferred = snapshot;
        }
        // A file that could not be deleted stays in the log, closed.
        raft.remember(() -> raft.memberLog().compact(Math.max(first, earliest)));
    }

    private LongStream held() {
        return shortChecks >= SHORT_CHECKS
                ? LongStream.empty()
                : holds.values().stream().mapToLong(Hold::index);
    }

    /** Gives up what is no longer held. Call regularly. A snapshot in progress is already using its room. */
    void expire(boolean betweenSnapshots) {
        if (holds.isEmpty()
                || files.hasRoomFor(DiskWatch.ENOUGH_BYTES + (betweenSnapshots ? raft.snapshots().totalSize() : 0))) {
            shortChecks = 0;
        } else if (++shortChecks == SHORT_CHECKS) {
            LOG.warn("The disk is too full to keep the log for {}, whose catch-up may start over", holds.keySet());
        }
        holds.values().removeIf(hold -> nanoTime.getAsLong() - hold.renewedAt() > HOLD_TIME.toNanos());
        if (deferred > 0) {
            compactLog(deferred);
        }
        // Until the current snapshot is restored, the apply thread may be reading an earlier one.
        if (!raft.snapshots().isToBeInstalled(raft.getLastApplied())) {
            kept.values().removeIf(file -> file.index() + 1 < raft.memberLog().firstIndex()
                    || held().noneMatch(index -> index == file.index()));
        }
        keepCurrent();
    }

    /** Notes the state file of the current snapshot, so that it can outlast that snapshot. */
    void keepCurrent() {
        SnapshotHead current = raft.snapshots().head();
        if (current != null) {
            kept.put(current.manifest().fileName(), current.manifest());
        }
    }

    /** Returns the complete state files that stay, by name. */
    Map<String, SnapshotManifest> files() {
        keepCurrent();
        return Collections.unmodifiableMap(kept);
    }
}
