package dev.roster.server.store;

import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes the state at one revision: a header, the leases by id, the keys in order, the count of both, and a seal (the
 * CRC-32C of all that). Output is chunked, so that only one chunk is held in memory.
 */
public final class BackupWriter {

    /** "RSTK": Roster state, backup. */
    static final int MAGIC = 0x5253544B;

    /** The record version. Version 1, which lacks the {@link DataVersion}, is still read. */
    static final int FORMAT = 2;

    static final int BEGIN = 1;
    static final int LEASE = 2;
    static final int KEY = 3;
    static final int END = 4;

    /** Keys per read: needs little memory, yet amortizes the search for the first key. */
    private static final int READ_TOGETHER = 1000;

    private BackupWriter() {}

    /**
     * Writes a backup.
     *
     * @param header contains the revision of the view
     * @param dataVersion the data version of the keys and values, see {@link Store#dataVersion}
     * @param leases as of the view or later; keys of other leases have expired since, and are skipped
     * @param except prefix of the keys to skip
     * @return how many keys were written
     * @throws RevisionCompactedException if the revision is compacted meanwhile; the output is then unusable
     */
    public static long write(DataOutput output, BackupHeader header, DataVersion dataVersion, ReadView view,
            Collection<Lease> leases, Key except) throws IOException {
        ChunkWriter chunks = begin(output, header, dataVersion);
        List<Lease> ordered = leases.stream().sorted(Comparator.comparingLong(lease -> lease.id().value())).toList();
        Set<LeaseId> known = new HashSet<>();
        known.add(LeaseId.NONE);
        for (Lease lease : ordered) {
            known.add(lease.id());
            writeLease(chunks, lease.id(), lease.ttl());
        }
        long keys = 0;
        KeyRange rest = KeyRange.ALL;
        boolean more = true;
        while (more) {
            KeysRead read = view.read(rest, READ_TOGETHER);
            for (KeyValue key : read.keys()) {
                if (known.contains(key.lease()) && !key.key().startsWith(except)) {
                    writeKey(chunks, key);
                    keys++;
                }
            }
            more = read.more();
            rest = more ? KeyRange.ALL.after(read.keys().getLast().key()) : rest;
        }
        end(output, chunks, ordered.size(), keys);
        return keys;
    }

    /**
     * Copies a backup with known contents as if some keys had been written or removed at a later revision.
     *
     * @param values a put without a lease keeps the one that its key has in the backup
     * @param leases those that the puts name
     */
    public static void copy(DataInput input, BackupReader.Contents contents, Map<Key, PutKey> values,
            Collection<Lease> leases, Set<Key> removed,
            Revision revision, DataOutput output) throws IOException {
        ChunkWriter chunks = begin(output,
                new BackupHeader(contents.header().origin(), revision, contents.header().time()),
                contents.dataVersion());
        Copier copier = new Copier(chunks, values, leases, removed, revision);
        try {
            BackupReader.read(input::readFully, copier);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        copier.add(copier.values);
        end(output, chunks, copier.writtenLeases, contents.keys() + copier.added);
    }

    private static final class Copier implements BackupReader.Sink {

        private final ChunkWriter chunks;
        private final Revision revision;

        /** Those that are not written yet. */
        private final NavigableMap<Key, PutKey> values;
        private final NavigableMap<Long, Duration> leases = new TreeMap<>();
        private final Set<Key> removed;
        private long writtenLeases;

        /** Negative if more keys were removed. */
        private long added;

        Copier(ChunkWriter chunks, Map<Key, PutKey> values, Collection<Lease> leases, Set<Key> removed,
                Revision revision) {
            this.removed = removed;
            this.chunks = chunks;
            this.values = new TreeMap<>(values);
            this.revision = revision;
            leases.forEach(lease -> this.leases.put(lease.id().value(), lease.ttl()));
        }

        /** Writes keys that the backup lacks, and removes them from the map. */
        void add(Map<Key, PutKey> missing) throws IOException {
            writeLeases(leases);
            for (Map.Entry<Key, PutKey> key : missing.entrySet()) {
                writeKey(chunks, new KeyValue(key.getKey(), key.getValue().value(), revision, revision, 1,
                        key.getValue().lease()));
                added++;
            }
            missing.clear();
        }

        private void writeLeases(Map<Long, Duration> next) throws IOException {
            for (Map.Entry<Long, Duration> lease : next.entrySet()) {
                writeLease(chunks, new LeaseId(lease.getKey()), lease.getValue());
                writtenLeases++;
            }
            next.clear();
        }

        @Override
        public void lease(LeaseId id, Duration ttl) {
            leases.putIfAbsent(id.value(), ttl);
            try {
                writeLeases(leases.headMap(id.value(), true));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void key(KeyValue key) {
            if (removed.contains(key.key())) {
                added--;
                return;
            }
            PutKey put = values.remove(key.key());
            try {
                add(values.headMap(key.key()));
                writeKey(chunks, put == null
                        ? key
                        : new KeyValue(key.key(), put.value(), key.created(), revision, key.version() + 1,
                                put.lease().isNone() ? key.lease() : put.lease()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static ChunkWriter begin(DataOutput output, BackupHeader header, DataVersion dataVersion)
            throws IOException {
        ChunkWriter chunks = new ChunkWriter(output, MAGIC, FORMAT);
        chunks.record(out -> out.octet(BEGIN).text(header.origin()).number(header.revision().value())
                .instant(header.time()).number(dataVersion.number()));
        return chunks;
    }

    private static void end(DataOutput output, ChunkWriter chunks, long leases, long keys) throws IOException {
        chunks.record(out -> out.octet(END).number(leases).number(keys));
        chunks.end();
        output.writeInt(chunks.checksum());
    }

    private static void writeLease(ChunkWriter chunks, LeaseId id, Duration ttl) throws IOException {
        chunks.record(out -> out.octet(LEASE).fixed(id.value()).duration(ttl));
    }

    private static void writeKey(ChunkWriter chunks, KeyValue key) throws IOException {
        chunks.record(out -> out.octet(KEY).key(key.key()).value(key.value()).number(key.created().value())
                .number(key.modified().value()).number(key.version()).fixed(key.lease().value()));
    }
}
