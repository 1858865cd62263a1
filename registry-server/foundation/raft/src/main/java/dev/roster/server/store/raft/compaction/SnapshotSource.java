package dev.roster.server.store.raft.compaction;

import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.snapshot.SnapshotHead;
import dev.roster.server.store.raft.snapshot.SnapshotManifest;
import dev.roster.server.store.raft.snapshot.SnapshotMessages;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.Catalog;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.Hold;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.PieceRequest;
import dev.roster.server.store.raft.snapshot.StateFiles;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves this member's state files to the others. A damaged file is withdrawn and replaced. Runs on the Raft thread. */
final class SnapshotSource {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSource.class);

    private static final byte[] UNAVAILABLE = new byte[0];

    private final DurableRaftContext raft;
    private final StateFiles files;
    private final SnapshotRetention retention;
    private final Executor reader;
    private final Runnable requestSnapshot;

    /** By identity, since a rewritten file has an equal manifest. */
    private final Set<SnapshotManifest> damaged = Collections.newSetFromMap(new IdentityHashMap<>());

    SnapshotSource(DurableRaftContext raft, StateFiles files, SnapshotRetention retention, Executor reader,
            Runnable requestSnapshot) {
        this.raft = raft;
        this.files = files;
        this.retention = retention;
        this.reader = reader;
        this.requestSnapshot = requestSnapshot;
    }

    void open(ClusterCommunicationService messages) {
        var _ = messages.subscribe(SnapshotMessages.HOLD, Hold::decode, this::onHold, Catalog::encode,
                raft.getThreadContext());
        var _ = messages.<PieceRequest, byte[]>subscribe(SnapshotMessages.PIECE, PieceRequest::decode,
                request -> CompletableFuture.completedFuture(request).thenComposeAsync(this::onPiece,
                        raft.getThreadContext()),
                Function.identity());
    }

    private Catalog onHold(Hold hold) {
        if (raft.divergence().isOn()) {
            return new Catalog(List.of(), null);
        }
        retention.hold(hold.member(), hold.index());
        SnapshotHead current = raft.snapshots().head();
        return new Catalog(retention.files().values().stream().filter(file -> !damaged.contains(file))
                .map(SnapshotManifest::fileName).toList(),
                current == null || damaged.contains(current.manifest()) ? null : current);
    }

    private CompletableFuture<byte[]> onPiece(PieceRequest request) {
        SnapshotManifest file = retention.files().get(request.file());
        return file == null || raft.divergence().isOn() || request.piece() < 0 || request.piece() >= file.pieces()
                ? CompletableFuture.completedFuture(UNAVAILABLE)
                : CompletableFuture.supplyAsync(() -> read(file, request.piece()), reader);
    }

    private byte[] read(SnapshotManifest file, int piece) {
        byte[] bytes = new byte[file.sizeOf(piece)];
        try {
            files.readPiece(file, piece, ByteBuffer.wrap(bytes));
            return bytes;
        } catch (IOException | CorruptStateException e) {
            if (!Thread.currentThread().isInterrupted()) {
                raft.getThreadContext().execute(() -> withdraw(file, e));
            }
            return UNAVAILABLE;
        }
    }

    private void withdraw(SnapshotManifest file, Exception cause) {
        damaged.removeIf(earlier -> !retention.files().containsValue(earlier));
        if (retention.files().containsValue(file) && damaged.add(file)) {
            LOG.error("The snapshot of entry {} can't be read, so a new one is written. Check the disk", file.index(),
                    cause);
            requestSnapshot.run();
        }
    }
}
