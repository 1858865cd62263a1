package dev.roster.server.store.raft.compaction;

import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.compaction.SnapshotTaker.CapturedImage;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.snapshot.StateFiles;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the taking, serving and pulling of a member's snapshots, and deletes the state files that none of them needs.
 *
 * <p>One thread makes all changes to state files, in the order in which the Raft thread asks for them. So a deletion never
 * hits a file that was begun after it was decided. Another thread reads pieces for other members.
 */
public final class Snapshots implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final long STOP_SECONDS = 10;

    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("roster-store-snapshot").factory());
    private final ExecutorService reader = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("roster-store-snapshot-source").factory());
    private final DurableRaftContext raft;
    private final ClusterCommunicationService messages;
    private final StateFiles files;
    private final SnapshotRetention retention;
    private final SnapshotTaker taker;
    private final SnapshotPuller puller;
    private @Nullable Cleanup lastCleanup;

    /** A snapshot that fails may leave a file behind without changing which are needed. */
    private record Cleanup(Set<String> needed, CompletableFuture<Void> afterSnapshot) {}

    public Snapshots(DurableRaftContext raft, ClusterCommunicationService messages, CapturedImage captured,
            StateFiles files,
            LogMetrics metrics) {
        this.raft = raft;
        this.messages = messages;
        this.files = files;
        this.retention = new SnapshotRetention(raft, files, System::nanoTime);
        this.taker = new SnapshotTaker(raft, captured, files, retention, writer, System::nanoTime, metrics);
        this.puller = new SnapshotPuller(raft, messages, files, retention, this::writeUnlessClosed, System::nanoTime);
    }

    public void start() {
        taker.start();
        puller.open();
        new SnapshotSource(raft, files, retention, reader, taker::request).open(messages);
        raft.getThreadContext().schedule(TICK, TICK, this::tick);
    }

    /** Takes a snapshot now, even if none is due. */
    public CompletableFuture<Void> take() {
        return CompletableFuture.completedFuture(taker).thenComposeAsync(SnapshotTaker::take, raft.getThreadContext());
    }

    /** Takes a snapshot soon, and retries until that succeeds. Thread-safe. */
    public void request() {
        raft.getThreadContext().execute(taker::request);
    }

    /** Returns false from the first offer that needs a pull until the state is as new as the last offer. Thread-safe. */
    public boolean hasCaughtUp() {
        return raft.getLastApplied() >= puller.target();
    }

    private void tick() {
        if (writer.isShutdown() || raft.divergence().isOn()) {
            return;
        }
        try {
            puller.tick();
            retention.expire(taker.last().isDone());
            if (taker.last().isDone()) {
                deleteUnusedFiles();
            }
        } catch (RuntimeException e) {
            // An exception would silently cancel the schedule.
            LOG.error("Cleaning up snapshots failed", e);
        }
    }

    private void deleteUnusedFiles() {
        Set<String> needed = new HashSet<>(retention.files().keySet());
        puller.file().ifPresent(needed::add);
        Cleanup cleanup = new Cleanup(needed, taker.last());
        if (cleanup.equals(lastCleanup)) {
            return;
        }
        lastCleanup = cleanup;
        writeUnlessClosed(() -> {
            try {
                files.deleteAllBut(needed);
            } catch (IOException e) {
                LOG.warn("An old snapshot file can't be deleted: {}", e.toString());
            }
        });
    }

    private void writeUnlessClosed(Runnable task) {
        try {
            writer.execute(task);
        } catch (RejectedExecutionException _) {
            // The next start resumes downloads and cleans up.
        }
    }

    /** Aborts a running snapshot, since a large one takes seconds. It is retaken when the log has grown again. */
    @Override
    public void close() {
        taker.stop();
        reader.shutdownNow();
        writer.shutdownNow();
        try {
            if (!writer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("A snapshot is still being written");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
