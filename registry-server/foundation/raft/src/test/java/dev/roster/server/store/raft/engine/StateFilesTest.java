package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.ImageFile;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.snapshot.SnapshotManifest;
import dev.roster.server.store.raft.snapshot.StateFiles;
import dev.roster.server.store.state.StateMachine;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFilesTest {

    private static final int PIECE_BYTES = 50_000;

    @TempDir
    Path directory;

    private final BatchMachine machine = new BatchMachine(StateMachine.empty());
    private final List<String> fatal = new CopyOnWriteArrayList<>();
    private StateFiles files;
    private long index;

    @BeforeEach
    void open() {
        files = new StateFiles(directory, () -> Long.MAX_VALUE, (message, cause) -> fatal.add(message));
    }

    static void flip(Path file, long offset) {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            int before = bytes.read();
            bytes.seek(offset);
            bytes.write(before ^ 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Key document(int number) {
        return Key.of(ImageFile.COLD_PREFIX.utf8() + number);
    }

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private Value put(Key key, int size) {
        machine.stateMachine().apply(Instant.EPOCH, Txn.of(new PutKey(key, Value.of(bytes(size)))));
        return get(machine, key);
    }

    private static Value get(BatchMachine from, Key key) {
        return from.stateMachine().view().find(key).orElseThrow().value();
    }

    private SnapshotManifest write() throws IOException {
        StateFiles.Written written = files.write(machine.image(), ++index, 0, PIECE_BYTES);
        files.moveValues(written);
        return written.manifest();
    }

    @Test
    void aRetryWritesNothingUntilTheStateFits() throws IOException {
        LongSummaryStatistics used = new LongSummaryStatistics();
        files = new StateFiles(directory, () -> {
            long bytes = Arrays.stream(directory.toFile().listFiles()).mapToLong(File::length).sum();
            used.accept(bytes);
            return 4L * MemberDirectory.SEGMENT_BYTES + 200_000 - bytes;
        }, (message, cause) -> fatal.add(message));
        put(document(1), 300_000);
        assertThatThrownBy(this::write).hasMessageContaining("the snapshot needs");
        long before = used.getSum();

        assertThatThrownBy(this::write).hasMessageContaining("the snapshot needs");
        assertThat(used.getSum()).isEqualTo(before);

        put(document(1), 190_000);
        machine.stateMachine().forgetHistory();
        assertThatThrownBy(this::write).hasMessageContaining("at the next attempt");
        BatchMachine restored = new BatchMachine(StateMachine.empty());
        files.restore(write(), restored);
        assertThat(get(restored, document(1)).toBytes()).isEqualTo(bytes(190_000));
    }

    @Test
    void neverDeletesAFileWhoseManifestIsOnDisk() throws IOException {
        SnapshotManifest manifest = write();
        Files.createFile(directory.resolve("roster-1.snapshot"));

        files.deleteAllBut(Set.of());

        assertThat(files.pathOf(manifest)).exists();
    }

    @Test
    void documentsLeaveTheHeapWhenWrittenOrRestoredAndBehaveTheSame() throws IOException {
        List<Integer> sizes = List.of(128, 70_000, 131_056, 131_057, Value.MAX_BYTES);
        sizes.forEach(size -> put(document(size), size));
        machine.stateMachine().forgetHistory();
        put(document(70_000), 70_000);
        Value small = put(document(127), 127);
        Value hot = put(Key.of("kv/key"), 1_000);
        SnapshotManifest manifest = write();
        BatchMachine restored = new BatchMachine(StateMachine.empty());
        PlayedGroup.stateFiles(directory).restore(manifest, restored);

        assertThat(List.of(small, hot)).allMatch(value -> value.external() == null);
        for (int size : sizes) {
            assertThat(List.of(get(machine, document(size)), get(restored, document(size)))).allSatisfy(value -> {
                Value inHeap = Value.of(bytes(size));
                assertThat(value.external()).isNotNull();
                assertThat(value).isEqualTo(inHeap).hasSameHashCodeAs(inHeap)
                        .isGreaterThan(Value.of(Arrays.copyOf(bytes(size), size - 1)));
                assertThat(value.asBuffer()).isEqualTo(ByteBuffer.wrap(bytes(size)));
            });
        }
        assertThat(write().checksums()).isEqualTo(manifest.checksums());
    }

    @Test
    void aReplacedFileIsUnmappedAndAReaderKeepsItsValue() throws IOException {
        Value replaced = put(document(1), 1_000);
        write();
        Value.External copy = replaced.external();
        put(document(1), 2_000);
        machine.stateMachine().forgetHistory();

        files.deleteAllBut(Set.of(write().fileName()));

        assertThat(copy.read()).isNull();
        assertThat(replaced.toBytes()).isEqualTo(bytes(1_000));
        assertThat(directory.toFile().list()).hasSize(1);
    }

    @Test
    void readsContinueWhileFilesAreReplaced() throws IOException {
        Value value = put(document(1), 40_000);
        Value expected = Value.of(bytes(40_000));
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
            do {
                assertThat(value).isEqualTo(expected);
            } while (!done.get());
        }, task -> Thread.ofPlatform().start(task));
        try {
            for (int i = 0; i < 40; i++) {
                write();
            }
        } finally {
            done.set(true);
        }
        assertThat(reader).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void aValueThatChangesOnDiskStopsTheMemberAndReachesNoSnapshot() throws IOException {
        Value value = put(document(1), 10_000);
        SnapshotManifest manifest = write();
        flip(files.pathOf(manifest), 5_000);

        assertThatThrownBy(value::toBytes).isInstanceOf(CorruptStateException.class);
        assertThat(fatal).singleElement().asString().contains(manifest.fileName() + " is damaged");
        assertThatThrownBy(this::write).isInstanceOf(CorruptStateException.class);
        assertThat(directory.toFile().list()).containsExactly(manifest.fileName());
    }

    @Test
    void aPageThatCannotBeReadStopsTheMember() throws IOException {
        Value value = put(document(1), 200_000);
        SnapshotManifest manifest = write();
        Files.write(files.pathOf(manifest), new byte[0]);

        assertThatThrownBy(value::toBytes).isInstanceOfAny(CorruptStateException.class, InternalError.class);
        assertThat(fatal).isNotEmpty();
        assertThatThrownBy(() -> files.verify(manifest)).hasMessageContaining("bytes too short");
    }
}
