package dev.roster.server.store;

import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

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
        return write(output, header, dataVersion, leases, keys -> view.scan(KeyRange.ALL, key -> {
            if (!key.key().startsWith(except)) {
                keys.accept(key);
            }
            return true;
        }));
    }

    /** Writes a backup of the keys that a source passes on, in key order. */
    public static long write(DataOutput output, BackupHeader header, DataVersion dataVersion, Collection<Lease> leases,
            Consumer<Consumer<KeyValue>> source) throws IOException {
        ChunkWriter chunks = begin(output, header, dataVersion);
        List<Lease> ordered = leases.stream().sorted(Comparator.comparingLong(lease -> lease.id().value())).toList();
        Set<LeaseId> known = new HashSet<>();
        known.add(LeaseId.NONE);
        for (Lease lease : ordered) {
            known.add(lease.id());
            writeLease(chunks, lease.id(), lease.ttl());
        }
        long[] keys = {0};
        try {
            source.accept(key -> {
                if (known.contains(key.lease())) {
                    writeKey(chunks, key);
                    keys[0]++;
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        end(output, chunks, ordered.size(), keys[0]);
        return keys[0];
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

    private static void writeKey(ChunkWriter chunks, KeyValue key) {
        try {
            chunks.record(out -> out.octet(KEY).key(key.key()).value(key.value()).number(key.created().value())
                    .number(key.modified().value()).number(key.version()).fixed(key.lease().value()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
