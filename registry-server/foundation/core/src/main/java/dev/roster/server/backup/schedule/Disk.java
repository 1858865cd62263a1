package dev.roster.server.backup.schedule;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** Checks for free disk space before a file is written. */
@FunctionalInterface
public interface Disk {

    /** Does no check. */
    Disk UNGUARDED = (_, _) -> {};

    /** Fails unless a folder has room for so many more bytes. */
    void requireRoom(Path folder, long bytes) throws IOException;

    /**
     * Returns a check that leaves the member's reserve free.
     *
     * @param data the member's data directory
     * @param reserve bytes that must stay free on that directory's disk
     */
    static Disk sparing(Path data, LongSupplier reserve) {
        return (folder, bytes) -> {
            FileStore disk = Files.getFileStore(folder);
            long kept = disk.equals(Files.getFileStore(data)) ? reserve.getAsLong() : 0;
            long free = disk.getUsableSpace();
            // Some network file systems report 0 for all sizes.
            if (disk.getTotalSpace() > 0 && free - kept < bytes) {
                throw new IOException("The disk of %s has %d MiB free. The backup needs %d MiB%s. Make room there"
                        .formatted(folder, free >> 20, (bytes >> 20) + 1,
                                kept == 0 ? "" : ", and " + (kept >> 20) + " MiB stay free for the member's own data"));
            }
        };
    }
}
