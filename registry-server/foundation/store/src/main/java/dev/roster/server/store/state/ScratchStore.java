package dev.roster.server.store.state;

import dev.roster.server.store.BackupReader;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.state.Contents.HistoryLimits;
import java.io.DataInput;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Restores a backup as {@link RestoreRun} does, into a private store, and reports that store's contents.
 *
 * <p>It runs inside a serving member, so its memory is bounded: when the store is full, it is reported and dropped, and
 * the next keys go into a new one with the same leases. Not thread-safe.
 */
public final class ScratchStore implements BackupReader.Sink {
    private final Revision revision;
    private final long room;
    private final BackupReader.Sink shown;
    private RestoreRun.Loader loader;
    private long loaded;
    private boolean leasesShown;

    private ScratchStore(Revision revision, long room, BackupReader.Sink shown) {
        this.revision = revision;
        this.room = room;
        this.shown = shown;
        this.loader = newLoader();
    }

    /**
     * Restores a backup.
     *
     * @param shown receives the restored leases by id, then the keys in order
     * @param room maximum bytes of keys and values held at a time
     * @throws dev.roster.server.store.CorruptStateException if the backup is incomplete or corrupt
     */
    public static void restore(DataInput backup, BackupReader.BackupHeader header, BackupReader.Sink shown, long room)
            throws IOException {
        ScratchStore store = new ScratchStore(new Revision(header.revision().value() + 1), room, shown);
        BackupReader.read(backup::readFully, store);
        store.show();
    }

    @Override
    public void lease(LeaseId id, Duration ttl) {
        loader.lease(id, ttl);
    }

    @Override
    public void key(KeyValue key) {
        if (loaded >= room) {
            show();
            List<Lease> leases = loader.contents().leases.all();
            loader = newLoader();
            leases.forEach(lease -> loader.lease(lease.id(), lease.ttl()));
            loaded = 0;
        }
        loader.key(key);
        loaded += key.memoryBytes();
    }

    private RestoreRun.Loader newLoader() {
        return new RestoreRun.Loader(new Contents(HistoryLimits.DEFAULT, revision),
                new Contents(HistoryLimits.DEFAULT, revision));
    }

    private void show() {
        Contents contents = loader.contents();
        if (!leasesShown) {
            contents.leases.all().stream().sorted(Comparator.comparingLong(lease -> lease.id().value()))
                    .forEach(lease -> shown.lease(lease.id(), lease.ttl()));
            leasesShown = true;
        }
        new RevisionView(contents, revision).scan(KeyRange.ALL, key -> {
            shown.key(key);
            return true;
        });
    }
}
