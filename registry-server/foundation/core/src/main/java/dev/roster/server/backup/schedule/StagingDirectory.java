package dev.roster.server.backup.schedule;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.BackupFile.UnusableBackupException;
import dev.roster.server.store.BackupReader;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The local directory where backups are staged for upload, download and test restores. */
public final class StagingDirectory {
    /** Memory limit of the scratch store, which runs beside a live member. */
    private static final long ROOM = Runtime.getRuntime().maxMemory() / 16;

    private final Path folder;
    private final Disk disk;
    private final Scratch scratch;

    /** Restores a backup into a scratch store and passes its contents to a sink: leases by id, then keys in order. */
    @FunctionalInterface
    public interface Scratch {
        void restore(DataInput backup, BackupReader.BackupHeader header, BackupReader.Sink shown, long room)
                throws IOException;
    }

    /** Uses an existing folder. */
    public StagingDirectory(Path folder, Disk disk, Scratch scratch) {
        this.folder = folder;
        this.disk = disk;
        this.scratch = scratch;
    }

    /** An owner-only temporary file, deleted on close. */
    public record Draft(Path path) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            Files.deleteIfExists(path);
        }
    }

    /** Creates an empty file, if there is room for so many bytes. */
    public Draft draft(long bytes) throws IOException {
        disk.requireRoom(folder, bytes);
        return new Draft(Files.createTempFile(folder, ".roster-backup", ".tmp"));
    }

    /**
     * Restores a file into a scratch store.
     *
     * @return the {@link Fingerprint} of the restored store
     * @throws DamagedBackupException if it is incomplete or corrupt
     * @throws UnusableBackupException if a newer version wrote it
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
