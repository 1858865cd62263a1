package dev.roster.server.backup.schedule;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.BackupFile.UnusableBackupException;
import dev.roster.server.store.BackupReader;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Where a backup lies on its way to and from a storage, and where it is tried out. */
public final class StagingDirectory {
    /** For the scratch store, beside a member that serves. */
    private static final long ROOM = Runtime.getRuntime().maxMemory() / 16;

    private final Path folder;
    private final Disk disk;
    private final Scratch scratch;

    /** Restores a backup into a store of its own, and shows what that then has: the leases by id, then the keys in their order. */
    @FunctionalInterface
    public interface Scratch {
        void restore(DataInput backup, BackupReader.BackupHeader header, BackupReader.Sink shown, long room)
                throws IOException;
    }

    /** Works in a folder that is there. */
    public StagingDirectory(Path folder, Disk disk, Scratch scratch) {
        this.folder = folder;
        this.disk = disk;
        this.scratch = scratch;
    }

    /** A file for its owner alone, which goes when it is closed. */
    public record Draft(Path path) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            Files.deleteIfExists(path);
        }
    }

    /** Makes an empty file, if there is room for so many bytes. */
    public Draft draft(long bytes) throws IOException {
        disk.requireRoom(folder, bytes);
        return new Draft(Files.createTempFile(folder, ".roster-backup", ".tmp"));
    }

    /**
     * Restores a file.
     *
     * @return the {@link Fingerprint} of the restored store
     * @throws DamagedBackupException if it is not whole
     * @throws UnusableBackupException if it is of a newer program
     */
    String restore(Path file, BackupName name) throws IOException {
        BackupReader.BackupHeader header;
        try {
            header = BackupFile.check(file, name.toString()).contents().header();
        } catch (UnusableBackupException e) {
            if (e.isNewer()) {
                throw e;
            }
            throw new DamagedBackupException(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
        }
        Fingerprint restored = new Fingerprint();
        try (DataInputStream input = Fingerprint.open(file)) {
            scratch.restore(input, header, restored, ROOM);
        }
        return restored.finish();
    }
}
