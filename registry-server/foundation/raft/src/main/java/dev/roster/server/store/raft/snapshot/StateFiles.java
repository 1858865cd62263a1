package dev.roster.server.store.raft.snapshot;

import dev.roster.server.file.AtomicFile;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.state.StateImage;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A member's state files. Each holds one image, and counts only once a snapshot holds its {@link SnapshotManifest}. The
 * newest one that was written or restored backs the {@link MappedValues}. Thread-safe.
 */
public final class StateFiles {

    /** Free space that a state file never takes, so that it cannot make a write to the log fail. */
    private static final long LOG_RESERVE_BYTES = 4L * MemberDirectory.SEGMENT_BYTES;

    private final Path directory;
    private final LongSupplier usableBytes;
    private final FatalHandler fatal;
    private @Nullable MappedValues mapped;
    private long mappedIndex;

    /** The least size of the last image if it did not fit on the disk, otherwise 0. */
    private volatile long neededBytes;

    public StateFiles(Path directory, LongSupplier usableBytes, FatalHandler fatal) {
        this.directory = directory;
        this.usableBytes = usableBytes;
        this.fatal = fatal;
    }

    Path directory() {
        return directory;
    }

    public Path pathOf(SnapshotManifest manifest) {
        return directory.resolve(manifest.fileName());
    }

    public record Written(SnapshotManifest manifest, StateFileOutput output) {}

    /** Writes an image durably. One call at a time. */
    public Written write(StateImage image, long index, int headerChecksum, int pieceBytes) throws IOException {
        if (neededBytes > 0 && !hasRoomFor(neededBytes)) {
            // Writing would fill the disk again. Measuring notices a state that has shrunk, but uses up the image.
            ByteCounter counter = new ByteCounter();
            image.writeTo(new DataOutputStream(counter));
            neededBytes = counter.bytes;
            requireRoom(counter.bytes);
            throw new IOException("the snapshot fits on the disk again, and is written at the next attempt");
        }
        neededBytes = 0;
        Path draft = directory
                .resolve(MemberDirectory.GROUP + SnapshotManifest.FILE_SUFFIX + SyncedSnapshotStore.DRAFT_SUFFIX);
        try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            StateFileOutput output = new StateFileOutput(this, channel, pieceBytes);
            image.writeTo(output);
            SnapshotManifest manifest = output.finish(index, headerChecksum);
            AtomicFile.rename(draft, pathOf(manifest));
            return new Written(manifest, output);
        } catch (IOException | RuntimeException e) {
            if (!hasRoomFor(pieceBytes)) {
                neededBytes = draft.toFile().length() + pieceBytes;
            }
            throw e;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static final class ByteCounter extends OutputStream {

        private long bytes;

        @Override
        public void write(int value) {
            bytes++;
        }

        @Override
        public void write(byte[] values, int offset, int length) {
            bytes += length;
        }
    }

    /** Moves cold values out of the heap. Call once the manifest is durable, since a mapped file keeps its disk space. */
    public synchronized void moveValues(Written written) throws IOException {
        SnapshotManifest manifest = written.manifest();
        // A later snapshot may have been received and restored while this one was written.
        if (manifest.index() >= mappedIndex) {
            MappedValues next = new MappedValues(pathOf(manifest), fatal);
            written.output().forEachColdValue(next::add);
            replaceMapping(next, manifest);
        }
    }

    /** Replaces the state of a machine. Cold values leave the heap as they are read. */
    public synchronized void restore(SnapshotManifest manifest, BatchMachine machine) throws IOException {
        MappedValues next = new MappedValues(pathOf(manifest), fatal);
        StateFileInput input = new StateFileInput(this, manifest, next::add);
        machine.restore(input);
        if (input.read() >= 0) {
            throw new CorruptStateException("bytes are left after the state");
        }
        replaceMapping(next, manifest);
    }

    private void replaceMapping(MappedValues next, SnapshotManifest manifest) {
        if (mapped != null) {
            mapped.release();
        }
        mapped = next;
        mappedIndex = manifest.index();
    }

    /** Reads all pieces, as {@link #readPiece} does. */
    public void verify(SnapshotManifest manifest) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(manifest.sizeOf(0));
        for (int piece = 0; piece < manifest.pieces(); piece++) {
            readPiece(manifest, piece, buffer);
        }
    }

    /**
     * Replaces the content of a buffer with a piece.
     *
     * @throws CorruptStateException if the piece is missing or damaged
     */
    public void readPiece(SnapshotManifest manifest, int piece, ByteBuffer buffer) throws IOException {
        long offset = manifest.offsetOf(piece);
        buffer.clear().limit(manifest.sizeOf(piece));
        try (FileChannel channel = FileChannel.open(pathOf(manifest), StandardOpenOption.READ)) {
            while (buffer.hasRemaining()) {
                if (channel.read(buffer, offset + buffer.position()) < 0) {
                    throw new CorruptStateException(
                            manifest.fileName() + " is " + (manifest.length() - channel.size()) + " bytes too short");
                }
            }
        } catch (NoSuchFileException e) {
            throw new CorruptStateException(manifest.fileName() + " is missing");
        }
        if (!manifest.matches(piece, buffer.flip())) {
            throw new CorruptStateException(
                    manifest.fileName() + " does not match its checksum after offset " + offset);
        }
    }

    /** Syncs each piece, so that a sync of the log never waits for a whole file. */
    static void writePiece(FileChannel channel, ByteBuffer piece, long offset) throws IOException {
        while (piece.hasRemaining()) {
            channel.write(piece, offset + piece.position());
        }
        channel.force(false);
    }

    public boolean hasRoomFor(long bytes) {
        return usableBytes.getAsLong() - LOG_RESERVE_BYTES >= bytes;
    }

    void requireRoom(long bytes) throws IOException {
        if (!hasRoomFor(bytes)) {
            throw new IOException("the disk of " + directory + " has " + (usableBytes.getAsLong() >> 20)
                    + " MiB free, and the snapshot needs at least " + Math.ceilDiv(bytes + LOG_RESERVE_BYTES, 1 << 20));
        }
    }

    /** Also keeps a file whose manifest is on disk: the next start uses that, even if its snapshot failed afterwards. */
    public void deleteAllBut(Set<String> names) throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory,
                MemberDirectory.GROUP + "-*" + SnapshotManifest.FILE_SUFFIX)) {
            for (Path file : all) {
                String name = String.valueOf(file.getFileName());
                Path manifest = directory.resolve(name.substring(0, name.lastIndexOf('-')) + ".snapshot");
                if (!names.contains(name) && Files.notExists(manifest)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
