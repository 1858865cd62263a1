package dev.roster.server.backup;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.store.BackupReader;
import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.BackupWriter;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Lineage;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Takes backups: the whole state at one revision that includes all acknowledged writes. */
public final class Backups {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Store store;
    private final ClusterView cluster;
    private final InstantSource clock;

    public Backups(Store store, ClusterView cluster, InstantSource clock) {
        this.store = store;
        this.cluster = cluster;
        this.clock = clock;
    }

    /**
     * Chooses the revision of a backup.
     *
     * @throws dev.roster.server.store.StoreException.StoreUnavailableException if there is no leader
     */
    public Backup begin() {
        ReadView view = Outcome.await(store.linearizableView());
        // Read after the view: a key whose lease has expired since is left out, as it is gone by now.
        List<Lease> leases = store.leases();
        DataVersion dataVersion = store.dataVersion();
        ClusterView.ClusterState state = cluster.state();
        String origin = state.members().stream().map(ClusterMember::id).collect(Collectors.joining(", "));
        return new Backup(new BackupHeader(origin, view.revision(), clock.instant()), dataVersion, view, leases,
                Lineage.of(view, state.cluster()));
    }

    /** A backup that is about to be written, once. */
    public static final class Backup {
        private final BackupHeader header;
        private final DataVersion dataVersion;
        private final ReadView view;
        private final List<Lease> leases;
        private final Lineage lineage;

        private Backup(BackupHeader header, DataVersion dataVersion, ReadView view, List<Lease> leases,
                Lineage lineage) {
            this.lineage = lineage;
            this.header = header;
            this.dataVersion = dataVersion;
            this.view = view;
            this.leases = leases;
        }

        public long revision() {
            return header.revision().value();
        }

        /** Returns when it was begun. */
        public Instant time() {
            return header.time();
        }

        /**
         * Passes the backup's leases and keys to a sink, reading the store rather than the written file.
         *
         * @throws dev.roster.server.store.StoreException.RevisionCompactedException as {@link #writeTo} does
         */
        public void show(BackupReader.Sink sink) {
            Set<LeaseId> known = new HashSet<>(Set.of(LeaseId.NONE));
            for (Lease lease : leases) {
                known.add(lease.id());
                sink.lease(lease.id(), lease.ttl());
            }
            keys(key -> {
                if (known.contains(key.lease())) {
                    sink.key(key);
                }
            });
        }

        /** A cluster that was never restored has stored no lineage, so its backups get one here. */
        private void keys(Consumer<KeyValue> sink) {
            Predicate<KeyValue> pass = key -> {
                if (!key.key().startsWith(KeyKinds.NOT_IN_BACKUPS)) {
                    sink.accept(key);
                }
                return true;
            };
            view.scan(new KeyRange(KeyRange.ALL.from(), Lineage.KEY), pass);
            if (!lineage.ids().isEmpty()) {
                sink.accept(
                        new KeyValue(Lineage.KEY, lineage.write(), view.revision(), view.revision(), 1, LeaseId.NONE));
            }
            view.scan(KeyRange.ALL.after(Lineage.KEY), pass);
        }

        /**
         * Writes the backup while the store keeps running.
         *
         * @throws dev.roster.server.store.StoreException.RevisionCompactedException if it takes longer than the history
         *     reaches back; what was written has no seal then
         */
        public void writeTo(OutputStream output) throws IOException {
            DataOutputStream data = new DataOutputStream(new BufferedOutputStream(output, BUFFER_BYTES));
            BackupWriter.write(data, header, dataVersion, leases, this::keys);
            data.flush();
        }
    }
}
