package dev.roster.server.store.raft.snapshot;

import dev.roster.server.file.AtomicFile;
import dev.roster.server.store.CorruptStateException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a snapshot that is being pulled: its head in {@value #HEAD_FILE}, and the state file under its final name.
 * No progress is recorded. After a restart, each piece on disk is compared with the manifest. Used by one thread at a time.
 */
public final class PartialSnapshot {

    public static final String HEAD_FILE = "roster.pull";

    private static final Logger LOG = LoggerFactory.getLogger(PartialSnapshot.class);

    private final StateFiles files;
    private final SnapshotHead head;
    private final SnapshotManifest manifest;

    public PartialSnapshot(StateFiles files, SnapshotHead head) {
        this.files = files;
        this.head = head;
        this.manifest = head.manifest();
    }

    /** Returns the snapshot that was being pulled before a restart, if any. */
    public static @Nullable SnapshotHead find(StateFiles files) {
        Path file = files.directory().resolve(HEAD_FILE);
        try {
            return Files.exists(file) ? SnapshotHead.of(Files.readAllBytes(file)) : null;
        } catch (IOException | CorruptStateException e) {
            LOG.warn("{} can't be read, so its download starts over: {}", file, e.toString());
            forget(files);
            return null;
        }
    }

    /** Deletes the head. A leftover one is harmless. */
    public static void forget(StateFiles files) {
        try {
            Files.deleteIfExists(files.directory().resolve(HEAD_FILE));
        } catch (IOException e) {
            LOG.warn("{} can't be deleted: {}", HEAD_FILE, e.toString());
        }
    }

    /** Creates both files if necessary, and makes their names and whatever an earlier process wrote durable. */
    public void open() throws IOException {
        files.requireRoom(manifest.length() - length());
        write(0, ByteBuffer.allocate(0));
        AtomicFile.write(files.directory().resolve(HEAD_FILE),
                files.directory().resolve(HEAD_FILE + SyncedSnapshotStore.DRAFT_SUFFIX), head.content());
    }

    private long length() {
        return files.pathOf(manifest).toFile().length();
    }

    public boolean has(int piece) throws IOException {
        if (length() <= manifest.offsetOf(piece)) {
            return false;
        }
        try {
            files.readPiece(manifest, piece, ByteBuffer.allocate(manifest.sizeOf(piece)));
            return true;
        } catch (CorruptStateException e) {
            return false;
        }
    }

    /** Stores a verified piece durably. */
    public void store(int piece, byte[] bytes) throws IOException {
        files.requireRoom(bytes.length);
        write(manifest.offsetOf(piece), ByteBuffer.wrap(bytes));
    }

    private void write(long offset, ByteBuffer bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(files.pathOf(manifest), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            try {
                StateFiles.writePiece(channel, bytes, offset);
            } catch (IOException e) {
                // After a failed sync, the page cache may show bytes that will never reach the disk.
                channel.truncate(offset);
                throw e;
            }
        }
    }
}
