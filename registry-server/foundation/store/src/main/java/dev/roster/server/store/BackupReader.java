package dev.roster.server.store;

import java.io.DataInput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads what {@link BackupWriter} wrote, and rejects an incomplete or corrupt backup. */
public final class BackupReader {

    /** Bytes that identify a file: magic, frame version, and the first chunk's length, checksum and version. */
    public static final int IDENTITY_BYTES = 3 * Integer.BYTES + 2;

    /** The file type, judged by the first bytes. */
    public enum Identity {

        /** A backup that this program may be able to read. */
        BACKUP,

        /** A backup of a newer version. */
        NEWER_BACKUP,

        /** Something else. */
        FOREIGN
    }

    private final ChunkReader chunks;
    private final ChunkReader.Source source;
    private final Sink sink;
    private final Set<LeaseId> leases = new HashSet<>();
    private @Nullable Key lastKey;
    private long keys;
    private long keyBytes;
    private long newest;

    /** Receives the records in order. They must not be trusted until the entire backup has been read. */
    public interface Sink {

        /** Called with each lease. */
        void lease(LeaseId id, Duration ttl);

        /** Called with each key; its lease, if any, has been reported before. */
        void key(KeyValue key);

        /** Discards all records. */
        Sink NONE = new Sink() {
            @Override
            public void lease(LeaseId id, Duration ttl) {}

            @Override
            public void key(KeyValue key) {}
        };
    }

    /**
     * Summary of a backup.
     *
     * @param dataVersion the data version of its keys and values, which all members must support
     * @param bytes estimated memory use of the keys and leases once restored
     * @param seal its checksum, which identifies it together with the revision
     */
    public record Contents(BackupHeader header, DataVersion dataVersion, long keys, long leases, long bytes,
            int seal) {}

    private BackupReader(ChunkReader.Source source, Sink sink) throws IOException {
        this.source = source;
        this.chunks = new ChunkReader(source, BackupWriter.MAGIC, BackupWriter.FORMAT);
        this.sink = sink;
    }

    /**
     * Reads a backup to its end, and not beyond, only to verify it.
     *
     * @throws CorruptStateException if it is damaged, cut short, of a newer version or no backup
     */
    public static Contents check(DataInput input) throws IOException {
        return read(input::readFully, Sink.NONE);
    }

    /**
     * Reads a backup to its end, and not beyond.
     *
     * @param keys receives every key with its value, in key order; the keys must be discarded if this throws
     * @throws CorruptStateException if it is damaged, cut short, of a newer version or no backup
     */
    public static Contents read(DataInput input, Consumer<KeyValue> keys) throws IOException {
        return read(input::readFully, new Sink() {
            @Override
            public void lease(LeaseId id, Duration ttl) {}

            @Override
            public void key(KeyValue key) {
                keys.accept(key);
            }
        });
    }

    public static Contents read(ChunkReader.Source source, Sink sink) throws IOException {
        return new BackupReader(source, sink).read();
    }

    /**
     * Identifies the type of a file.
     *
     * @param first its first {@value #IDENTITY_BYTES} bytes, fewer if it is shorter
     */
    public static Identity identify(byte[] first) {
        int magic = BackupWriter.MAGIC;
        for (int i = 0; i < Integer.BYTES; i++) {
            if (i >= first.length || first[i] != (byte) (magic >>> (Integer.SIZE - Byte.SIZE * (i + 1)))) {
                return Identity.FOREIGN;
            }
        }
        boolean newer = (first.length > Integer.BYTES && first[Integer.BYTES] > ChunkWriter.FRAME)
                || (first.length == IDENTITY_BYTES && first[IDENTITY_BYTES - 1] > BackupWriter.FORMAT);
        return newer ? Identity.NEWER_BACKUP : Identity.BACKUP;
    }

    private Contents read() throws IOException {
        ValueReader reader = next();
        int kind = reader.octet("record");
        if (kind != BackupWriter.BEGIN) {
            throw reader.damaged("record", reader.offset() - 1, "is of kind " + kind + ", expected the beginning");
        }
        BackupHeader header = new BackupHeader(reader.text("origin"), revision(reader, "revision"),
                reader.instant("time"));
        DataVersion dataVersion = reader.version() == 1 ? DataVersion.FIRST : readDataVersion(reader);
        newest = header.revision().value();
        for (kind = 0; kind != BackupWriter.END;) {
            reader = next();
            int start = reader.offset();
            kind = reader.octet("record");
            switch (kind) {
                case BackupWriter.LEASE -> readLease(reader, start);
                case BackupWriter.KEY -> readKey(reader, start);
                case BackupWriter.END -> readEnd(reader, start);
                default -> throw reader.damaged("record", start, "is of kind " + kind + ", expected 2 to 4");
            }
        }
        ValueReader more = chunks.next();
        if (more != null) {
            throw more.damaged("end", more.offset(), "is followed by more records");
        }
        byte[] seal = new byte[Integer.BYTES];
        try {
            source.readFully(seal, 0, seal.length);
        } catch (java.io.EOFException e) {
            throw new CorruptStateException("the seal is cut short, at offset " + chunks.offset());
        }
        int sealed = (seal[0] & 0xFF) << 24 | (seal[1] & 0xFF) << 16 | (seal[2] & 0xFF) << 8 | (seal[3] & 0xFF);
        if (sealed != chunks.checksum()) {
            throw new CorruptStateException("the seal does not match what was read, at offset " + chunks.offset());
        }
        return new Contents(header, dataVersion, keys, leases.size(),
                keyBytes + (long) leases.size() * Lease.MEMORY_BYTES, sealed);
    }

    /** Reads the data version field of an image or a backup. */
    public static DataVersion readDataVersion(ValueReader reader) {
        int start = reader.offset();
        long number = reader.number("data version");
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw reader.damaged("data version", start, "is " + number + ", expected 1 or more");
        }
        return new DataVersion((int) number);
    }

    private void readLease(ValueReader reader, int start) {
        LeaseId id = new LeaseId(reader.fixed("lease"));
        if (id.isNone() || !leases.add(id)) {
            throw reader.damaged("lease", start, "is none, or there twice");
        }
        sink.lease(id, reader.duration("time to live"));
    }

    private void readKey(ValueReader reader, int start) {
        Key key = reader.key("key");
        if (lastKey != null && key.compareTo(lastKey) <= 0) {
            throw reader.damaged("key", start, "is not after the one before");
        }
        lastKey = key;
        Value value = reader.value("value");
        Revision created = revision(reader, "created");
        Revision modified = revision(reader, "modified");
        if (created.isAfter(modified) || modified.value() > newest) {
            throw reader.damaged("modified", start, "is " + modified.value() + ", expected " + created.value() + " to "
                    + newest);
        }
        long version = reader.number("version");
        LeaseId lease = new LeaseId(reader.fixed("lease"));
        if (!lease.isNone() && !leases.contains(lease)) {
            throw reader.damaged("lease", start, "is none of the backup's");
        }
        KeyValue read = new KeyValue(key, value, created, modified, version, lease);
        sink.key(read);
        keys++;
        keyBytes += read.memoryBytes();
    }

    private void readEnd(ValueReader reader, int start) {
        long expectedLeases = reader.number("leases");
        long expectedKeys = reader.number("keys");
        if (expectedLeases != leases.size() || expectedKeys != keys) {
            throw reader.damaged("end", start, "counts " + expectedLeases + " leases and " + expectedKeys
                    + " keys, read were " + leases.size() + " and " + keys);
        }
    }

    private ValueReader next() throws IOException {
        ValueReader reader = chunks.next();
        if (reader == null) {
            throw new CorruptStateException("the backup ends before its last record, at offset " + chunks.offset());
        }
        return reader;
    }

    private static Revision revision(ValueReader reader, String field) {
        int start = reader.offset();
        long revision = reader.number(field);
        if (revision < 0) {
            throw reader.damaged(field, start, "is " + revision + ", expected 0 or more");
        }
        return new Revision(revision);
    }

    /**
     * The header of a backup.
     *
     * @param origin the members of the source cluster, for display
     * @param revision the revision that was backed up
     * @param time creation time, by the clock of the member that wrote it
     */
    public record BackupHeader(String origin, Revision revision, Instant time) {}
}
