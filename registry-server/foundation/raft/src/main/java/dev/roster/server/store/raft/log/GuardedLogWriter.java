package dev.roster.server.store.raft.log;

import io.atomix.protocols.raft.storage.log.RaftLogWriter;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.StorageException;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalSegmentDescriptor;

/**
 * Writes the log, and handles what Atomix 3.1.12 misses when the log is truncated or a write fails.
 *
 * <ul>
 * <li>Readers buffer up to two maximum-size entries ahead. When a follower truncates entries that its leader lacks
 * (Raft §5.3), only readers past the truncation point are reset. The others return truncated entries, so a rejoining
 * member applies uncommitted entries or, where the lengths differ, finds nothing and never applies anything again. Here
 * {@link MemberLogReader} drops its buffer.
 * <li>Truncation zeroes a fixed range; entries beyond it reappear when new ones happen to end where they begin. Here
 * everything after the truncation point is erased.
 * <li>A leader with nothing before its first entry makes a follower discard its whole log, including shared and
 * acknowledged entries. Here a log that connects is kept, and its entries are compared one by one.
 * <li>A full file system may write part of an entry and return a short count without an error. Atomix does not check
 * the count and would acknowledge the torn entry. Here the member stops.
 * <li>After a partly failed write, the next entry is appended after the remains, where no reader finds it. Here the
 * member stops.
 * <li>After a partly failed truncation, the log treats a leader's retry as already done, although the entries may still
 * be on disk. Here the member stops.
 * </ul>
 *
 * <p>Used by the Raft thread only.
 */
public final class GuardedLogWriter extends RaftLogWriter {

    /** Length and checksum before each entry. */
    private static final int FRAME_BYTES = 2 * Integer.BYTES;

    private final RaftLogWriter writer;
    private final Log log;

    /**
     * Where the next entry goes.
     *
     * @param segment first index of the file
     * @param position in the file, in bytes
     */
    public record End(long segment, long position) {

        /** Returns the bytes written since an earlier position, without the header of a new file. */
        long bytesAfter(End before) {
            return position - (segment == before.segment ? before.position : JournalSegmentDescriptor.BYTES);
        }
    }

    @SuppressWarnings("NullAway")
    public // the super class only passes it on to methods that are all overridden here
    GuardedLogWriter(RaftLogWriter writer, Log log) {
        super(null, null);
        this.writer = writer;
        this.log = log;
    }

    @Override
    public void truncate(long index) {
        if (index >= writer.getLastIndex() || !log.mayBeCut()) {
            return;
        }
        log.beforeCut(index);
        cut(index, () -> writer.truncate(index));
    }

    private void cut(long index, Runnable cut) {
        try {
            cut.run();
            log.afterCut(index);
        } catch (RuntimeException e) {
            log.failed(e);
            throw e;
        }
    }

    @Override
    public void append(Indexed<RaftLogEntry> entry) {
        truncate(entry.index() - 1);
        append(entry.entry());
    }

    @Override
    public <T extends RaftLogEntry> Indexed<T> append(T entry) {
        try {
            End before = log.end();
            Indexed<T> appended = writer.append(entry);
            long written = log.end().bytesAfter(before);
            if (written != appended.size() + FRAME_BYTES) {
                throw new StorageException("of entry " + appended.index() + " only " + written + " bytes were written");
            }
            log.appended(appended.cast());
            return appended;
        } catch (StorageException.TooLarge | StorageException.OutOfDiskSpace e) {
            // Thrown before anything was written.
            throw e;
        } catch (RuntimeException e) {
            log.failed(e);
            throw e;
        }
    }

    @Override
    public void reset(long index) {
        if (index >= log.firstIndex() && index <= writer.getLastIndex() + 1) {
            return;
        }
        log.beforeCut(index - 1);
        cut(index - 1, () -> writer.reset(index));
    }

    @Override
    public long getLastIndex() {
        return writer.getLastIndex();
    }

    @Override
    public Indexed<RaftLogEntry> getLastEntry() {
        return writer.getLastEntry();
    }

    @Override
    public long getNextIndex() {
        return writer.getNextIndex();
    }

    @Override
    public void commit(long index) {
        writer.commit(index);
    }

    @Override
    public void flush() {
        writer.flush();
    }

    @Override
    public void close() {
        writer.close();
    }

    /** Callbacks to the owner of the log. */
    public interface Log {

        /** Returns the index at which the log starts. */
        long firstIndex();

        /** Returns whether truncation is allowed now. */
        default boolean mayBeCut() {
            return true;
        }

        /**
         * Called before entries are truncated.
         *
         * @param index the last entry that stays
         * @throws IllegalStateException if other members may rely on the entries after it
         */
        void beforeCut(long index);

        /** Called after a truncation, before the next write. */
        void afterCut(long index);

        /** Returns where the next entry goes. */
        End end();

        /** Called when an entry has been written, but not synced. */
        void appended(Indexed<RaftLogEntry> entry);

        /** Called when a write failed or was partial, or a truncation could not be made durable. */
        void failed(RuntimeException cause);
    }
}
