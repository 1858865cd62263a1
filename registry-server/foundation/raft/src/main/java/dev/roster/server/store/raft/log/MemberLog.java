package dev.roster.server.store.raft.log;

import dev.roster.server.store.raft.PrivateField;
import dev.roster.server.store.raft.log.GuardedLogWriter.End;
import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.StorageException;
import io.atomix.storage.journal.JournalReader;
import io.atomix.storage.journal.JournalSegment;
import io.atomix.storage.journal.SegmentedJournal;
import io.atomix.storage.journal.SegmentedJournalReader;
import io.atomix.storage.journal.SegmentedJournalWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The log as Atomix sees it. Atomix must not compact it: {@code SnapshotTaker} does that. The log always reports that
 * there is nothing to compact, so that Atomix takes no snapshots of its own. Reads use a {@link MemberLogReader}.
 */
public final class MemberLog extends RaftLog {

    private static final PrivateField JOURNAL = new PrivateField(RaftLog.class, "journal");
    private static final PrivateField SEGMENT = new PrivateField(SegmentedJournalWriter.class, "currentSegment");
    private static final PrivateField WRITER = new PrivateField(JournalSegment.class, "writer");
    private static final PrivateField CHANNEL = new PrivateField(WRITER.type(), "channel");
    private static final PrivateField READER = new PrivateField(SegmentedJournalReader.class, "currentReader");
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 * 1024).asReadOnlyBuffer();

    private final SegmentedJournal<RaftLogEntry> journal;
    private final Consumer<RuntimeException> readFailed;
    private final LogTail tail = new LogTail();

    /** Atomix drops readers without closing them. */
    private final Set<MemberLogReader> readers = Collections.newSetFromMap(new WeakHashMap<>());

    /** Open file readers, including those of dropped readers: Atomix would leak a channel and 5 MB for each. */
    private final Set<SegmentedJournalReader<RaftLogEntry>> files = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The end of the log at the last call of {@link #end}, which follows every append. */
    private End written = new End(0, 0);
    private End allocated = written;
    private @Nullable JournalSegment<?> padded;

    private MemberLog(SegmentedJournal<RaftLogEntry> journal, Consumer<RuntimeException> readFailed) {
        super(journal, false);
        this.journal = journal;
        this.readFailed = readFailed;
    }

    @SuppressWarnings("unchecked")
    public static MemberLog over(RaftLog log, Consumer<RuntimeException> readFailed) {
        return new MemberLog((SegmentedJournal<RaftLogEntry>) JOURNAL.get(log), readFailed);
    }

    /** Reads from the files, and reports an I/O error. */
    <T extends @Nullable Object> T read(Supplier<T> read) {
        try {
            return read.get();
        } catch (StorageException e) {
            readFailed.accept(e);
            throw e;
        }
    }

    @Override
    public RaftLogReader openReader(long index, JournalReader.Mode mode) {
        // The new reader may replace one that Atomix drops. A reader that still needs files reopens them.
        readers.forEach(MemberLogReader::closeFiles);
        List.copyOf(files).forEach(this::closeFiles);
        MemberLogReader reader = new MemberLogReader(this, index);
        readers.add(reader);
        return reader;
    }

    /** Opens a file reader at an index; the caller must close it through this log. */
    SegmentedJournalReader<RaftLogEntry> openFiles(long index) {
        // Atomix would decode every entry before the index. The reader of one file can seek.
        SegmentedJournalReader<RaftLogEntry> opened = journal.openReader(fileOf(index).index());
        files.add(opened);
        if (opened.getNextIndex() != index) {
            ((JournalReader<?>) READER.get(opened)).reset(index);
        }
        return opened;
    }

    /** Returns the file that an entry is in. */
    JournalSegment<RaftLogEntry> fileOf(long index) {
        return journal.segments().stream().filter(segment -> segment.index() <= index).reduce((one, next) -> next)
                .orElseThrow();
    }

    void closeFiles(SegmentedJournalReader<RaftLogEntry> opened) {
        files.remove(opened);
        opened.close();
    }

    void forget(MemberLogReader reader) {
        readers.remove(reader);
    }

    /** Returns the last entries. */
    public LogTail tail() {
        return tail;
    }

    /** Makes all readers discard the truncated entries after an index. */
    public void cutAfter(long index) {
        tail.cutAfter(index);
        readers.forEach(reader -> reader.cutAfter(index));
    }

    /** Always false: see above. */
    @Override
    public boolean isCompactable(long index) {
        return false;
    }

    /** Returns the files of the log, ordered by index. */
    public Collection<JournalSegment<RaftLogEntry>> segments() {
        return journal.segments();
    }

    /** Returns the index of the first entry that the log has room for; those before are in a snapshot. */
    public long firstIndex() {
        return journal.segments().iterator().next().index();
    }

    /** Returns the index of the last entry; one less than the first when there is none. */
    public long lastIndex() {
        return journal.writer().getLastIndex();
    }

    /** Returns where the next entry goes, and {@linkplain SegmentFile#pad pads} a file that is nearly full. */
    public End end() {
        JournalSegment<?> last = lastSegment();
        try {
            written = new End(last.index(), channelOf(last).position());
            int size = last.descriptor().maxSegmentSize();
            if (written.position() > size - size / 4 && !last.equals(padded)) {
                padded = last;
                SegmentFile.pad(last.file().file().toPath(), size);
            }
            return written;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look at " + last, e);
        }
    }

    /** Syncs the data of the last file, without its modification time. Atomix syncs a file before it starts the next. */
    public void sync() {
        JournalSegment<?> last = lastSegment();
        try {
            if (written.segment() != allocated.segment() || written.position() > allocated.position()) {
                allocateAhead(last);
            }
            channelOf(last).force(false);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot sync " + last, e);
        }
    }

    /** The files are sparse, and a sync that allocates a block also waits for the file system's journal. */
    private void allocateAhead(JournalSegment<?> last) {
        long position = end().position();
        int bytes = Math.clamp(last.descriptor().maxSegmentSize() - position, 0, ZEROS.capacity());
        allocated = new End(last.index(), position + bytes);
        try {
            channelOf(last).write(ZEROS.slice(0, bytes), position);
        } catch (IOException _) {
            // No entry is affected. If the disk is full, the append that does not fit reports it.
        }
    }

    private JournalSegment<?> lastSegment() {
        return (JournalSegment<?>) SEGMENT.get(journal.writer());
    }

    private static FileChannel channelOf(JournalSegment<?> segment) {
        return (FileChannel) CHANNEL.get(WRITER.get(segment));
    }

    /** Tells whether there is a file that begins after this index. */
    public boolean hasSegmentAfter(long index) {
        return !journal.segments(index + 1).isEmpty();
    }
}
