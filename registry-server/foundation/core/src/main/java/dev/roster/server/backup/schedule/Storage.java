package dev.roster.server.backup.schedule;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A flat store of named files. Its error messages are for operators and contain no secrets. */
public interface Storage {

    /** Suffix of a file while it is being written, for storages that need one. */
    String PARTIAL = ".partial";

    /** Maximum number of files of backups that are listed. */
    int MAX_FILES = 100_000;

    /** Returns the location as operators configure it. */
    String location();

    /** Returns the files with a name prefix, unordered. */
    List<StoredFile> list(String prefix) throws IOException;

    /** Stores a copy of a file, atomically and durably. */
    void put(String name, Path source) throws IOException;

    /**
     * Downloads a file.
     *
     * @param target an existing file, which is overwritten
     * @param maxBytes a larger file fails
     */
    void get(String name, Path target, long maxBytes) throws IOException;

    /** Deletes a file, if it is there. */
    void delete(String name) throws IOException;

    /** A file, and when it was stored by the clock of the storage. */
    record StoredFile(String name, long bytes, Instant written) {}
}
