package dev.roster.server.store.raft.disk;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Returns deleted and replaced data to a nearly full disk. It stays in the last snapshot, the log and the history of revisions until a
 * snapshot without them is written, and none may be due. Used by one thread.
 */
public final class DiskRelief {

    /** One segment always stays. */
    private static final long WORTHWHILE_BYTES = MemberDirectory.SEGMENT_BYTES * 3L / 2;

    /** Limits how often all members lose the history of revisions, unless the state shrinks. */
    static final Duration PAUSE = Duration.ofMinutes(5);

    private final LongSupplier fileBytes;
    private final LongPredicate snapshotFits;
    private final Supplier<CompletableFuture<?>> dropHistory;
    private final Runnable requestSnapshot;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);
    private volatile @Nullable Long lastNanos;
    private volatile long peak;

    /** @param fileBytes the size of the log and the snapshots */
    public DiskRelief(LongSupplier fileBytes, LongPredicate snapshotFits, Supplier<CompletableFuture<?>> dropHistory,
            Runnable requestSnapshot) {
        this.fileBytes = fileBytes;
        this.snapshotFits = snapshotFits;
        this.dropHistory = dropHistory;
        this.requestSnapshot = requestSnapshot;
    }

    /** Returns the size of the files in a directory. */
    public static long sizeOf(Path directory) {
        File[] files = directory.toFile().listFiles();
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }

    /** Call regularly while the disk is nearly full. */
    public void look(long stateBytes, long nanos) {
        if (!attempt.isDone()) {
            return;
        }
        Long last = lastNanos;
        long largest = Math.max(peak, stateBytes);
        peak = largest;
        boolean due = last == null || nanos - last >= PAUSE.toNanos()
                || largest - stateBytes >= MemberDirectory.SEGMENT_BYTES / 4;
        if (due && snapshotFits.test(stateBytes)
                && fileBytes.getAsLong() - stateBytes >= WORTHWHILE_BYTES) {
            attempt = dropHistory.get().thenRun(() -> {
                lastNanos = nanos;
                peak = stateBytes;
                requestSnapshot.run();
            });
        }
    }
}
