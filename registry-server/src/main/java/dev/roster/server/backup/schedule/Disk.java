package dev.roster.server.backup.schedule;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** Says whether a file may be written. */
@FunctionalInterface
public interface Disk {

    /** Takes whatever fits. */
    Disk UNGUARDED = (_, _) -> {};

    /** Fails unless a folder has room for so many more bytes. */
    void requireRoom(Path folder, long bytes) throws IOException;

    /**
     * Never takes the room that a member needs.
     *
     * @param data its data directory
     * @param reserve bytes that stay free on the disk of that
     */
    static Disk sparing(Path data, LongSupplier reserve) {
        return (folder, bytes) -> {
            FileStore disk = Files.getFileStore(folder);
            long kept = disk.equals(Files.getFileStore(data)) ? reserve.getAsLong() : 0;
            long free = disk.getUsableSpace();
            // Some file systems over a network say 0 for all sizes.
            if (disk.getTotalSpace() > 0 && free - kept < bytes) {
                throw new IOException("The disk of %s has %d MiB free. The backup needs %d MiB%s. Make room there"
                        .formatted(folder, free >> 20, (bytes >> 20) + 1,
                                kept == 0 ? "" : ", and " + (kept >> 20) + " MiB stay free for the member's own data"));
            }
        };
    }
}
