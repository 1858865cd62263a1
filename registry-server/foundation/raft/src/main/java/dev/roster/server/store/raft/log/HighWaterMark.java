package dev.roster.server.store.raft.log;

import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.disk.MemberDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The last log entry that this member has acknowledged, stored beside the log. A log that ends earlier has lost
 * acknowledged entries.
 *
 * <p>Atomix 3.1.12 treats the first unreadable entry as the end of the log, so a member with a corrupt file would
 * silently serve stale state, and vote.
 *
 * <p>The file has two slots, written alternately, each with a sequence number, index, term and CRC-32C: if one is torn,
 * the other is still valid. {@link #raise} does not sync: a killed process loses nothing, and after a power failure the
 * mark may be older than the log, which only weakens the check. {@link #lower} syncs, because a mark that is too high
 * would make an intact log look corrupt.
 *
 * <p>Not thread-safe.
 */
public final class HighWaterMark implements AutoCloseable {

    private static final int SLOT_BYTES = 4 * Long.BYTES;

    /** Slots lie in sectors of their own, so that a torn write hits one. */
    private static final int SLOT_DISTANCE = 4096;

    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer slot = ByteBuffer.allocateDirect(SLOT_BYTES);
    private final CRC32C crc = new CRC32C();
    private long number;
    private long index;
    private long term;

    private HighWaterMark(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Opens the mark, or creates it if there is no log yet.
     *
     * @throws MemberStartException if there is a log, and the mark is missing or both slots are corrupt
     */
    public static HighWaterMark open(Path file, boolean logExists) {
        boolean exists = Files.exists(file);
        if (!exists && logExists) {
            throw unusable("is missing", file);
        }
        HighWaterMark mark;
        try {
            mark = new HighWaterMark(file, FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
                    StandardOpenOption.WRITE));
            if (exists && !mark.read() && logExists) {
                mark.close();
                throw unusable("is damaged", file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open " + file, e);
        }
        if (!exists) {
            mark.writeSynced(0, 0);
            MemberDirectory.syncDirectory(file.toAbsolutePath().getParent());
        }
        return mark;
    }

    private static MemberStartException unusable(String how, Path file) {
        return new MemberStartException(
                "The file " + file + ", which records the last log index, " + how + ": the log may have lost its end.",
                MemberStartException.TAKE_STATE_ANEW);
    }

    /** Returns the index of the last entry that this member has acknowledged, as far as is known. */
    public long index() {
        return index;
    }

    /** Returns the term of that entry, 0 if it is not known. */
    public long term() {
        return term;
    }

    /** Notes that the log is on disk up to an entry. */
    public void raise(long index, long term) {
        write(index, term);
    }

    /**
     * Records that the entries after this one are about to be truncated. Durable on return. An earlier mark stays:
     * unacknowledged entries before the truncation point may be lost too.
     */
    public void lower(long index, long term) {
        if (index < this.index) {
            writeSynced(index, term);
        }
    }

    private void writeSynced(long index, long term) {
        write(index, term);
        write(index, term);
        try {
            channel.force(false);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot sync " + file, e);
        }
    }

    private void write(long index, long term) {
        number++;
        slot.clear().putLong(number).putLong(index).putLong(term).flip();
        crc.reset();
        crc.update(slot);
        slot.limit(SLOT_BYTES).putLong(crc.getValue()).flip();
        try {
            long position = (number & 1) * SLOT_DISTANCE;
            while (slot.hasRemaining()) {
                position += channel.write(slot, position);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
        this.index = index;
        this.term = term;
    }

    /** Loads the newer valid slot; returns whether there is one. */
    private boolean read() throws IOException {
        for (int i = 0; i < 2; i++) {
            slot.clear();
            int length = channel.read(slot, (long) i * SLOT_DISTANCE);
            if (length == SLOT_BYTES) {
                crc.reset();
                crc.update(slot.flip().limit(SLOT_BYTES - Long.BYTES));
                slot.limit(SLOT_BYTES);
                boolean whole = slot.getLong(SLOT_BYTES - Long.BYTES) == crc.getValue();
                if (whole && slot.getLong(0) > number) {
                    number = slot.getLong(0);
                    index = slot.getLong(Long.BYTES);
                    term = slot.getLong(2 * Long.BYTES);
                }
            }
        }
        return number > 0;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close " + file, e);
        }
    }
}
