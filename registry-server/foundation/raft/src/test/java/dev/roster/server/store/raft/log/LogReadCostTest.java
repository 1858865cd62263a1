package dev.roster.server.store.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.StorageLevel;
import io.atomix.storage.journal.JournalReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Bounds the bytes that are read from a log file full of small entries, as the kernel counts them. */
@EnabledOnOs(OS.LINUX)
class LogReadCostTest {

    private static final int SEGMENT_BYTES = 1024 * 1024;

    @TempDir
    Path directory;

    private RaftLog stock;
    private MemberLog log;

    @BeforeEach
    void fillOneFile() {
        stock = open();
        log = MemberLog.over(stock, _ -> {});
        while (log.segments().size() < 2) {
            stock.writer().append(new InitializeEntry(1, stock.writer().getNextIndex()));
            log.end();
        }
        // Loads the classes, which would count as reads.
        log.openReader(2, JournalReader.Mode.ALL).next();
    }

    @AfterEach
    void close() {
        stock.close();
    }

    @Test
    void aMemberThatCatchesUpReadsTheFileAFewTimesAtMost() throws IOException {
        long before = bytesRead();
        RaftLogReader reader = log.openReader(1, JournalReader.Mode.ALL);
        reader.forEachRemaining(_ -> {});

        assertThat(bytesRead() - before).isLessThan(4L * SEGMENT_BYTES);
        assertThat(reader.getCurrentIndex()).isEqualTo(log.lastIndex());
    }

    @Test
    void aMemberThatLagsALittleDoesNotReadFromTheStart() throws IOException {
        long index = log.lastIndex() - 5000;
        long before = bytesRead();
        RaftLogEntry entry = log.openReader(index, JournalReader.Mode.ALL).next().entry();

        assertThat(bytesRead() - before).isLessThan(SEGMENT_BYTES / 2);
        assertThat(((InitializeEntry) entry).timestamp()).isEqualTo(index);
    }

    @Test
    void aRestartReadsTheFileOfAnEarlierReleaseAFewTimesAtMost() throws IOException {
        long last = log.lastIndex();
        stock.close();
        try (RandomAccessFile file = new RandomAccessFile(directory.resolve("log-1.log").toFile(), "rw")) {
            file.setLength(SEGMENT_BYTES);
        }
        try (HighWaterMark mark = HighWaterMark.open(directory.resolve("mark"), false)) {
            LogInspection.check(directory, "log", mark, 0);
        }
        long before = bytesRead();
        stock = open();

        assertThat(bytesRead() - before).isLessThan(4L * SEGMENT_BYTES);
        assertThat(stock.writer().getLastIndex()).isEqualTo(last);
    }

    private RaftLog open() {
        return RaftStorage.builder().withPrefix("log").withDirectory(directory.toFile())
                .withStorageLevel(StorageLevel.DISK).withNamespace(RaftNamespaces.RAFT_STORAGE)
                .withMaxSegmentSize(SEGMENT_BYTES).withMaxEntrySize(SEGMENT_BYTES / 32).build().openLog();
    }

    private static long bytesRead() throws IOException {
        return Long.parseLong(Files.readAllLines(Path.of("/proc/thread-self/io")).getFirst().replace("rchar: ", ""));
    }
}
