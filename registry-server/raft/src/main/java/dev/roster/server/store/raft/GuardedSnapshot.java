package dev.roster.server.store.raft;

import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotDescriptor;
import io.atomix.protocols.raft.storage.snapshot.SnapshotReader;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.protocols.raft.storage.snapshot.SnapshotWriter;

/**
 * A snapshot as the apply thread sees it: it ends after its one service. After a read error, Atomix 3.1.12 would take each
 * following number in the file for the length of another service, and extend the file or allocate memory for it.
 */
final class SnapshotToInstall extends Snapshot {

    private final Snapshot snapshot;

    SnapshotToInstall(Snapshot snapshot, SnapshotStore store) {
        super(SnapshotDescriptor.builder().withIndex(snapshot.index()).build(), store);
        this.snapshot = snapshot;
    }

    @SuppressWarnings("ReferenceEquality") // a later snapshot of the same entry has another file
    boolean isOf(Snapshot other) {
        return snapshot == other;
    }

    @Override
    public SnapshotReader openReader() {
        SnapshotReader file = snapshot.openReader();
        return new SnapshotReader(file.buffer(), snapshot) {
            private boolean begun;

            @Override
            public boolean hasRemaining() {
                boolean first = !begun;
                begun = true;
                return first && super.hasRemaining();
            }
        };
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
