package dev.roster.server.store.raft.log;

import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.log.entry.TimestampedEntry;
import io.atomix.storage.journal.Indexed;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A log segment as it is on disk, read without Atomix: a header of 64 bytes, then records of a length, a CRC-32 and an
 * entry, then zeros. The layout is that of {@code JournalSegmentDescriptor} and {@code FileChannelJournalSegmentWriter}
 * of Atomix 3.1.12, numbers big-endian.
 */
public final class SegmentFile {

    static final int HEADER_BYTES = 64;

    /** Length and checksum in front of an entry. */
    static final int RECORD_HEADER_BYTES = 2 * Integer.BYTES;

    private static final int SECTOR_BYTES = 512;
    private static final int VERSION = 1;
    private static final int INDEX_POSITION = 12;

    private final Path path;
    private final ByteBuffer bytes;
    private final List<Integer> records = new ArrayList<>();
    private int end = HEADER_BYTES;

    private SegmentFile(Path path, byte[] bytes) {
        this.path = path;
        this.bytes = ByteBuffer.wrap(bytes);
        if (!isBlank()) {
            int length = recordLength(end);
            while (length > 0) {
                records.add(end);
                end += RECORD_HEADER_BYTES + length;
                length = recordLength(end);
            }
        }
    }

    /** Reads a file to its end. */
    public static SegmentFile read(Path path) {
        try {
            return new SegmentFile(path, Files.readAllBytes(path));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
    }

    /** Returns the files of a log; those without a header come last. */
    @SuppressWarnings("BoxingComparator")
    public static List<Path> list(Path directory, String log) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(log + "-\\d+\\.log"))
                    .sorted(Comparator.comparing(SegmentFile::orderOf)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
    }

    /** Returns the file that an entry would be in. */
    public static Optional<Path> holding(Path directory, String log, long index) {
        return list(directory, log).stream().filter(file -> orderOf(file) <= index).reduce((before, last) -> last);
    }

    /**
     * Extends a file with a hole, to a quarter more than its entries take. Within the maximum entry size of a file's end,
     * Atomix 3.1.12 reads the whole rest again for each entry: some 20 GB if they are small. Every release reads such
     * a file, since Atomix also extends it with zeros when it truncates the log.
     */
    static void pad(Path path, long endOfEntries) {
        long length = endOfEntries + endOfEntries / 4;
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            if (file.length() < length) {
                file.setLength(length);
            }
        } catch (IOException _) {
            // No entry is affected; they are only read more slowly.
        }
    }

    private static long orderOf(Path file) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.read(header);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
        long index = header.getLong(INDEX_POSITION);
        return index == 0 ? Long.MAX_VALUE : index;
    }

    Path path() {
        return path;
    }

    /** Tells whether nothing was ever written to the file: it was made just before a crash. */
    boolean isBlank() {
        return bytes.limit() < HEADER_BYTES || isZero(0, HEADER_BYTES);
    }

    /** Tells whether the header is one that this program knows. */
    boolean hasKnownHeader() {
        return bytes.limit() >= HEADER_BYTES && bytes.getInt(0) == VERSION && firstIndex() > 0;
    }

    /** Returns the index of the first entry, whether it is there yet or not. */
    public long firstIndex() {
        return bytes.getLong(INDEX_POSITION);
    }

    /** Returns the index of the last whole entry, one less than {@link #firstIndex} if there is none. */
    public long lastIndex() {
        return firstIndex() + records.size() - 1;
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    /** Returns where the last whole entry ends, in bytes from the beginning of the file. */
    int end() {
        return end;
    }

    /** Tells whether nothing but zeros follows the last whole entry. */
    boolean endsCleanly() {
        return isZero(end, bytes.limit());
    }

    /**
     * Returns whether the unreadable entry is corrupt rather than torn: a valid entry follows it, and none of its sectors
     * is unwritten. Until a sync returns, a disk may write sectors in any order.
     */
    boolean isCorruptAtEnd() {
        if (bytes.limit() - end < RECORD_HEADER_BYTES) {
            return false;
        }
        int length = bytes.getInt(end);
        return length > 0 && length < bytes.limit() - end - RECORD_HEADER_BYTES
                && recordLength(end + RECORD_HEADER_BYTES + length) > 0
                && !hasUnwrittenSector(end + RECORD_HEADER_BYTES + length);
    }

    private boolean hasUnwrittenSector(int endOfEntry) {
        for (int from = Math.ceilDiv(end, SECTOR_BYTES) * SECTOR_BYTES; from
                + SECTOR_BYTES <= endOfEntry; from += SECTOR_BYTES) {
            if (isZero(from, from + SECTOR_BYTES)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the term of an entry that this file holds. */
    public long termOf(long index) {
        return entryAt(records.get(Math.toIntExact(index - firstIndex()))).term();
    }

    /** Returns the last whole entry. */
    public Optional<Indexed<RaftLogEntry>> lastEntry() {
        return isEmpty()
                ? Optional.empty()
                : Optional.of(new Indexed<>(lastIndex(), entryAt(records.getLast()), bytes.getInt(records.getLast())));
    }

    /** Returns the time of the last timestamped entry, by the leader's clock. */
    public Optional<Instant> lastTime() {
        return records.reversed().stream().map(this::entryAt).filter(TimestampedEntry.class::isInstance).findFirst()
                .map(entry -> Instant.ofEpochMilli(((TimestampedEntry) entry).timestamp()));
    }

    private RaftLogEntry entryAt(int position) {
        return RaftNamespaces.RAFT_STORAGE.deserialize(
                bytes.slice(position + RECORD_HEADER_BYTES, bytes.getInt(position)));
    }

    /** Makes everything after an entry zeros, durably; the file keeps its size. */
    public void eraseAfter(long index) {
        int from = index >= lastIndex() ? end : records.get(Math.toIntExact(Math.max(0, index + 1 - firstIndex())));
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            long size = channel.size();
            channel.truncate(from);
            channel.write(ByteBuffer.allocate(1), size - 1);
            channel.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + path, e);
        }
    }

    /** Returns the length of the entry of a whole record, 0 if there is none at this place. */
    private int recordLength(int position) {
        if (bytes.limit() - position < RECORD_HEADER_BYTES) {
            return 0;
        }
        int length = bytes.getInt(position);
        if (length <= 0 || length > bytes.limit() - position - RECORD_HEADER_BYTES) {
            return 0;
        }
        CRC32 crc = new CRC32();
        crc.update(bytes.slice(position + RECORD_HEADER_BYTES, length));
        return (int) crc.getValue() == bytes.getInt(position + Integer.BYTES) ? length : 0;
    }

    private boolean isZero(int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return true;
    }
}
