package dev.roster.server.store.raft.compaction;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.log.SegmentFile;
import dev.roster.server.store.raft.snapshot.SnapshotDraft;
import dev.roster.server.store.raft.snapshot.SnapshotManifest;
import dev.roster.server.store.raft.snapshot.SnapshotSeal;
import dev.roster.server.store.raft.snapshot.StateFiles;
import dev.roster.server.store.raft.snapshot.SyncedSnapshotStore.Boundary;
import dev.roster.server.store.state.StateImage;
import io.atomix.protocols.raft.service.RaftServiceContext;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotWriter;
import io.atomix.storage.buffer.HeapBuffer;
import io.atomix.storage.journal.JournalSegment;
import io.atomix.utils.serializer.Serializer;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a snapshot when the log has grown, without blocking commands, and then compacts the log.
 *
 * <p>Atomix 3.1.12 writes snapshots on the apply thread, so a large state blocks all writes for seconds; after one
 * failure it never compacts again; and under load it defers compaction until the disk is nearly full. Here the apply
 * thread only captures the state ({@link StateImage} takes about a millisecond); another thread writes it. Failures are
 * retried, and the log is kept until a snapshot succeeds.
 *
 * <p>A snapshot is taken when the log since the last one is as large as that snapshot, and at least 64 MiB: so the log
 * on disk is never much larger than the state. Many small entries cause one sooner, so that a restart stays short.
 */
public final class SnapshotTaker {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

    private static final DataVersion FIRST_WITH_STATE_FILES = new DataVersion(6);

    /** A shorter log replays too quickly to justify a snapshot. */
    static final long MIN_LOG_BYTES = 4L * MemberDirectory.SEGMENT_BYTES;

    /** A restart takes time for each entry, however small it is, and 64 MiB can be a quarter of a million. */
    private static final long MIN_LOG_ENTRIES = 40_000;

    /** Keeps small entries from causing frequent snapshots of a large state. */
    private static final long SNAPSHOT_BYTES_PER_ENTRY = 1024;

    /** No larger than a log entry, so a network that carries the log also carries a piece of a state file in time. */
    private static final int PIECE_BYTES = 2 * 1024 * 1024;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** What Atomix writes in front of our bytes: names, and some hundred bytes for each session. */
    private static final int HEADER_BYTES = 4096;
    private static final int MAX_HEADER_BYTES = 16 * 1024 * 1024;

    private final DurableRaftContext raft;
    private final CapturedImage captured;
    private final StateFiles files;
    private final SnapshotRetention retention;
    private final Executor background;
    private final LongSupplier nanoTime;
    private final LogMetrics metrics;
    private long notBefore;
    private boolean busy;
    private boolean requested;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private volatile boolean stopped;

    /**
     * Makes a taker; it does nothing until it is started.
     *
     * @param captured where the service puts its state when Atomix asks it for a backup
     * @param background runs the writing, which may take seconds
     */
    public SnapshotTaker(DurableRaftContext raft, CapturedImage captured, StateFiles files, SnapshotRetention retention,
            Executor background, LongSupplier nanoTime, LogMetrics metrics) {
        this.raft = raft;
        this.captured = captured;
        this.files = files;
        this.retention = retention;
        this.background = background;
        this.nanoTime = nanoTime;
        this.metrics = metrics;
        this.notBefore = nanoTime.getAsLong();
    }

    /** Looks at the log from now on, every second, on the Raft thread. */
    public void start() {
        raft.getThreadContext().schedule(CHECK_INTERVAL, CHECK_INTERVAL, this::check);
    }

    /** Starts no more snapshots. One in progress may be interrupted, which changes nothing. */
    public void stop() {
        stopped = true;
    }

    /** Takes a snapshot soon, however short the log is, and retries until that succeeds. Call on the Raft thread. */
    void request() {
        requested = true;
    }

    /** Returns the snapshot in progress, or else the last one. Call on the Raft thread. */
    CompletableFuture<Void> last() {
        return last;
    }

    private void check() {
        if (stopped || raft.divergence().isOn()) {
            return;
        }
        try {
            metrics.recordLog(raft.memberLog().segments().size() * (long) MemberDirectory.SEGMENT_BYTES,
                    raft.getCommitIndex() - raft.getLastApplied());
            if (!busy && nanoTime.getAsLong() - notBefore >= 0 && (requested || isDue(bytesToCompact(),
                    raft.getLastApplied() - raft.snapshots().boundary().index(), raft.snapshots().totalSize()))) {
                var _ = take();
            }
        } catch (RuntimeException e) {
            // An exception would silently cancel the schedule, and the log would grow until the disk is full.
            failed(e);
        }
    }

    /** Returns whether the log after a snapshot is long enough for the next one. */
    static boolean isDue(long logBytes, long logEntries, long snapshotBytes) {
        return logBytes >= Math.max(MIN_LOG_BYTES, snapshotBytes)
                || logEntries >= Math.max(MIN_LOG_ENTRIES, snapshotBytes / SNAPSHOT_BYTES_PER_ENTRY);
    }

    /** Returns the size of the files that hold nothing but applied entries after the last snapshot. */
    private long bytesToCompact() {
        long covered = raft.snapshots().boundary().index();
        long applied = raft.getLastApplied();
        long bytes = 0;
        JournalSegment<RaftLogEntry> before = null;
        for (JournalSegment<RaftLogEntry> segment : raft.memberLog().segments()) {
            if (before != null && segment.index() <= applied && before.index() > covered) {
                bytes += MemberDirectory.SEGMENT_BYTES;
            }
            before = segment;
        }
        return bytes;
    }

    /**
     * Takes a snapshot of the applied state, after the one in progress, if any: two snapshots of one entry would share
     * a file. Must be called on the Raft thread.
     *
     * @return completed once it is on disk and the log is compacted; fails if it could not be written
     */
    public CompletableFuture<Void> take() {
        if (busy) {
            return last.handle((done, error) -> null).thenComposeAsync(ended -> take(), raft.getThreadContext());
        }
        busy = true;
        long began = nanoTime.getAsLong();
        last = CompletableFuture.supplyAsync(this::capture, raft.getServiceManager().executor())
                .thenApplyAsync(this::write, background)
                .thenAcceptAsync(this::complete, raft.getThreadContext())
                .whenCompleteAsync((done, error) -> {
                    busy = false;
                    if (error == null) {
                        requested = false;
                        metrics.recordSnapshot(nanoTime.getAsLong() - began,
                                raft.snapshots().totalSize());
                    } else {
                        failed(error);
                    }
                }, raft.getThreadContext());
        return last;
    }

    private void failed(Throwable error) {
        if (stopped) {
            LOG.debug("A snapshot was aborted", error);
            return;
        }
        notBefore = nanoTime.getAsLong() + RETRY_DELAY.toNanos();
        metrics.recordFailedSnapshot();
        LOG.error("A snapshot of the state can't be written; the log stays, and it is tried again in {} s",
                RETRY_DELAY.toSeconds(), error);
    }

    /** What a snapshot will hold: Atomix's part is written already, ours is still an image. */
    private record Draft(SnapshotDraft snapshot, List<Part> parts) {}

    private record Part(ByteBuffer header, StateImage image) {}

    /** Runs on the apply thread, so that everything is captured at the same entry. */
    private Draft capture() {
        long index = raft.getLastApplied();
        if (raft.snapshots().isToBeInstalled(index)) {
            // An image would lack these entries, and replace the snapshot that has them.
            throw new IllegalStateException("entries up to " + index
                    + " count as applied, but they are in a snapshot that is installed with the entry after it");
        }
        SnapshotDraft snapshot = raft.snapshots().newOwnSnapshot(index, new WallClockTimestamp());
        List<Part> parts = new ArrayList<>();
        for (RaftServiceContext service : raft.getServices()) {
            HeapBuffer header = HeapBuffer.allocate(HEADER_BYTES, MAX_HEADER_BYTES);
            SnapshotWriter writer = new SnapshotWriter(header, snapshot);
            byte[] config = Serializer.using(service.serviceType().namespace()).encode(service.serviceConfig());
            writer.writeLong(service.serviceId().id()).writeString(service.serviceType().name())
                    .writeString(service.serviceName()).writeInt(config.length).writeBytes(config);
            service.takeSnapshot(writer);
            byte[] bytes = new byte[header.position()];
            header.flip().read(bytes);
            parts.add(new Part(ByteBuffer.wrap(bytes), captured.take()));
        }
        return new Draft(snapshot, parts);
    }

    private Snapshot write(Draft draft) {
        SnapshotDraft snapshot = draft.snapshot();
        try {
            Boundary last = new Boundary(snapshot.index(), termOf(snapshot.index()));
            List<StateFiles.Written> written = new ArrayList<>();
            for (Part part : draft.parts()) {
                long start = snapshot.length();
                snapshot.append(ByteBuffer.allocate(Integer.BYTES));
                snapshot.append(part.header().duplicate());
                try (OutputStream sealed = SnapshotSeal.writer(new Appending(snapshot), last)) {
                    writeState(part, snapshot.index(), new DataOutputStream(sealed)).ifPresent(written::add);
                }
                snapshot.putInt(start, (int) (snapshot.length() - start - Integer.BYTES));
            }
            Snapshot persisted = snapshot.persist();
            written.forEach(this::moveValues);
            return persisted;
        } catch (IOException | RuntimeException e) {
            snapshot.delete();
            throw new IllegalStateException("snapshot of entry " + snapshot.index(), e);
        }
    }

    private Optional<StateFiles.Written> writeState(Part part, long index, DataOutput sealed) throws IOException {
        // Until the version is raised, this member may still be refused and must leave data that its old release reads.
        if (FIRST_WITH_STATE_FILES.isAfter(part.image().dataVersion())) {
            part.image().writeTo(sealed);
            return Optional.empty();
        }
        StateFiles.Written written = files.write(part.image(), index, SnapshotManifest.checksum(part.header()),
                Math.min(PIECE_BYTES, raft.getStorage().maxLogSegmentSize()));
        written.manifest().writeTo(sealed);
        return Optional.of(written);
    }

    private void moveValues(StateFiles.Written written) {
        try {
            files.moveValues(written);
        } catch (IOException e) {
            if (!stopped) {
                LOG.warn("{} can't be mapped, so new documents stay in the heap", written.manifest().fileName(), e);
            }
        }
    }

    /** Reads the file of the log: readers of Atomix belong to the Raft thread. */
    private long termOf(long index) {
        return SegmentFile.holding(raft.getStorage().directory().toPath(), raft.getStorage().prefix(), index)
                .map(file -> SegmentFile.read(file).termOf(index)).orElseThrow();
    }

    private void complete(Snapshot snapshot) {
        snapshot.complete();
        retention.compactLog(snapshot.index());
        LOG.info("Wrote a snapshot of entry {}, {} bytes; the log begins with entry {}", snapshot.index(),
                raft.snapshots().totalSize(), raft.memberLog().firstIndex());
    }

    /** The state that a service was last asked for. */
    public static final class CapturedImage implements Consumer<StateImage> {

        private final AtomicReference<@Nullable StateImage> image = new AtomicReference<>();

        @Override
        public void accept(StateImage image) {
            this.image.set(image);
        }

        public StateImage take() {
            StateImage taken = image.getAndSet(null);
            if (taken == null) {
                throw new IllegalStateException("the service gave no image");
            }
            return taken;
        }
    }

    /** Writes to a draft. The seal hands over frames, so that nothing need be gathered here. */
    private static final class Appending extends OutputStream {

        private final SnapshotDraft draft;

        Appending(SnapshotDraft draft) {
            this.draft = draft;
        }

        @Override
        public void write(int value) {
            draft.append(ByteBuffer.wrap(new byte[]{(byte) value}));
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            draft.append(ByteBuffer.wrap(bytes, offset, length));
        }
    }
}
