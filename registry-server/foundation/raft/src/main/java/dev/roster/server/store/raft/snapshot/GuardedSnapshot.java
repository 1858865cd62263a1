package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.raft.MemberStartException;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotDescriptor;
import io.atomix.protocols.raft.storage.snapshot.SnapshotReader;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.protocols.raft.storage.snapshot.SnapshotWriter;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The current snapshot as Atomix 3.1.12 sees it. A read error stops the member: on a leader it would silently end the
 * heartbeats. For the apply thread, the snapshot ends after its one service. After an error, Atomix would take each following
 * number in the file for the length of another service, and extend the file or allocate memory for it.
 */
final class GuardedSnapshot extends Snapshot {

    private final Snapshot snapshot;
    private final BooleanSupplier isApplyThread;
    private final Consumer<RuntimeException> readFailed;

    GuardedSnapshot(Snapshot snapshot, SnapshotStore store, BooleanSupplier isApplyThread,
            Consumer<RuntimeException> readFailed) {
        super(SnapshotDescriptor.builder().withIndex(snapshot.index())
                .withTimestamp(snapshot.timestamp().unixTimestamp()).build(), store);
        this.snapshot = snapshot;
        this.isApplyThread = isApplyThread;
        this.readFailed = readFailed;
    }

    @SuppressWarnings("ReferenceEquality") // Atomix's snapshots are equal if their entries are
    boolean isOf(Snapshot other) {
        return snapshot == other;
    }

    @Override
    public SnapshotReader openReader() {
        boolean installs = isApplyThread.getAsBoolean();
        return new SnapshotReader(guarded(snapshot::openReader).buffer(), snapshot) {
            private boolean begun;

            @Override
            public boolean hasRemaining() {
                boolean ended = installs && begun;
                begun = true;
                return !ended && super.hasRemaining();
            }

            @Override
            public SnapshotReader read(byte[] bytes) {
                return guarded(() -> super.read(bytes));
            }
        };
    }

    private <T> T guarded(Supplier<T> read) {
        try {
            return read.get();
        } catch (RuntimeException e) {
            if (MemberStartException.isDiskError(e)) {
                readFailed.accept(e);
            }
            throw e;
        }
    }

    @Override
    public SnapshotWriter openWriter() {
        throw new IllegalStateException("the snapshot is complete");
    }

    @Override
    public boolean isPersisted() {
        return true;
    }
}
