package dev.roster.server.store.raft.compaction;

import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.snapshot.PartialSnapshot;
import dev.roster.server.store.raft.snapshot.SnapshotHead;
import dev.roster.server.store.raft.snapshot.SnapshotMessages;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.PieceRequest;
import dev.roster.server.store.raft.snapshot.StateFiles;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the missing pieces of one state file in order, from the source that it is given. Used by the Raft thread only,
 * which never waits for the disk or the network here.
 */
final class SnapshotDownload {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownload.class);

    private static final Duration MIN_PATIENCE = Duration.ofSeconds(1);

    /** A source is waited for about as long as it would take to fetch the same amount from another. */
    private static final Duration PATIENCE_PER_PIECE = Duration.ofMillis(50);

    /** The first disk error may be a passing one. After the next, pulling again at once would only load the source. */
    private static final Duration FIRST_DISK_RETRY = Duration.ofSeconds(1);
    private static final Duration DISK_RETRY = Duration.ofSeconds(10);

    private final DurableRaftContext raft;
    private final ClusterCommunicationService messages;
    private final Executor disk;
    private final LongSupplier nanoTime;
    private final SnapshotHead head;
    private final PartialSnapshot partial;
    private Phase phase = Phase.NEW;
    private volatile Duration diskRetry = FIRST_DISK_RETRY;
    private int piece;
    private long waitingSince;
    private @Nullable MemberId source;
    private @Nullable CompletableFuture<byte[]> request;

    private enum Phase {
        NEW, AT_DISK, NEEDS_PIECE, COMPLETE, CANCELLED
    }

    SnapshotDownload(DurableRaftContext raft, ClusterCommunicationService messages, StateFiles files, Executor disk,
            LongSupplier nanoTime, SnapshotHead head) {
        this.raft = raft;
        this.messages = messages;
        this.disk = disk;
        this.nanoTime = nanoTime;
        this.head = head;
        this.partial = new PartialSnapshot(files, head);
    }

    SnapshotHead head() {
        return head;
    }

    long index() {
        return head.manifest().index();
    }

    @Nullable
    MemberId source() {
        return source;
    }

    /** Returns whether all pieces are verified and durable. */
    boolean isComplete() {
        return phase == Phase.COMPLETE;
    }

    boolean awaitsResponse() {
        return request != null;
    }

    /** Returns whether the next piece has been missing for so long that another source should be tried. */
    boolean isOverdue() {
        return phase == Phase.NEEDS_PIECE
                && nanoTime.getAsLong() - waitingSince > MIN_PATIENCE.toNanos() + piece * PATIENCE_PER_PIECE.toNanos();
    }

    void useSource(MemberId member) {
        if (!member.equals(source)) {
            LOG.info("Pulling the snapshot of entry {}, {} bytes, from {}", index(), head.manifest().length(), member);
            source = member;
            request = null;
            waitingSince = nanoTime.getAsLong();
        }
    }

    /** Starts the download, or repeats a request that has failed. */
    void proceed() {
        if (phase == Phase.NEW) {
            piece = 0;
            atDisk(() -> {
                partial.open();
                return partial.has(0);
            });
        } else if (phase == Phase.NEEDS_PIECE && request == null && source != null) {
            fetch(source, piece);
        }
    }

    void cancel() {
        phase = Phase.CANCELLED;
        request = null;
    }

    @SuppressWarnings("ReferenceEquality") // only the latest request counts
    private void fetch(MemberId from, int wanted) {
        CompletableFuture<byte[]> sent = messages.send(SnapshotMessages.PIECE,
                new PieceRequest(head.manifest().fileName(), wanted), PieceRequest::encode, Function.identity(), from,
                SnapshotMessages.TIMEOUT);
        request = sent;
        var _ = sent.whenCompleteAsync((bytes, error) -> {
            if (request != sent) {
                return;
            }
            request = null;
            if (error == null && head.manifest().matches(wanted, ByteBuffer.wrap(bytes))) {
                atDisk(() -> {
                    partial.store(wanted, bytes);
                    return true;
                });
            } else {
                LOG.debug("{} did not supply piece {} of {}", from, wanted, head.manifest().fileName(), error);
            }
        }, raft.getThreadContext());
    }

    /** @param step returns whether the current piece is on disk afterwards */
    private void atDisk(Callable<Boolean> step) {
        phase = Phase.AT_DISK;
        disk.execute(() -> {
            try {
                boolean stored = step.call();
                raft.getThreadContext().execute(unlessCancelled(stored ? this::advance : this::needPiece));
            } catch (Exception e) {
                if (!Thread.currentThread().isInterrupted()) {
                    Duration retry = diskRetry;
                    diskRetry = DISK_RETRY;
                    LOG.error("The snapshot of entry {} can't be stored; retrying in {} s: {}", index(),
                            retry.toSeconds(), e.toString());
                    raft.getThreadContext().schedule(retry, unlessCancelled(() -> phase = Phase.NEW));
                }
            }
        });
    }

    private Runnable unlessCancelled(Runnable action) {
        return () -> {
            if (phase != Phase.CANCELLED) {
                action.run();
            }
        };
    }

    private void advance() {
        raft.peers().noteSnapshotPiece();
        int next = ++piece;
        if (next == head.manifest().pieces()) {
            phase = Phase.COMPLETE;
        } else {
            atDisk(() -> partial.has(next));
        }
    }

    private void needPiece() {
        phase = Phase.NEEDS_PIECE;
        waitingSince = nanoTime.getAsLong();
        proceed();
    }
}
