package dev.roster.server.store.raft.disk;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Returns deleted data to a nearly full disk. It stays in the last snapshot, the log and the history of revisions until a snapshot
 * without them is written, and none would be due. Used by one thread.
 */
public final class DiskRelief {
    private final LongPredicate snapshotFits;
    private final Supplier<CompletableFuture<?>> dropHistory;
    private final Runnable requestSnapshot;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);
    private volatile long peak;

    public DiskRelief(LongPredicate snapshotFits, Supplier<CompletableFuture<?>> dropHistory,
            Runnable requestSnapshot) {
        this.snapshotFits = snapshotFits;
        this.dropHistory = dropHistory;
        this.requestSnapshot = requestSnapshot;
    }

    /** Acts only if the state has shrunk, because all members lose the history of revisions. */
    public void look(long stateBytes, boolean hasRoom) {
        if (!attempt.isDone()) {
            return;
        }
        peak = Math.max(peak, stateBytes);
        if (!hasRoom && peak - stateBytes >= MemberDirectory.SEGMENT_BYTES && snapshotFits.test(stateBytes)) {
            attempt = dropHistory.get().thenRun(() -> {
                peak = stateBytes;
                requestSnapshot.run();
            });
        }
    }
}
