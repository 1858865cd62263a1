package dev.roster.server.backup.schedule;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A place with files by name. The messages of its failures are for operators, and have no secret. */
public interface Storage {

    /** Ends the name of a file while it is written, where a storage needs that. */
    String PARTIAL = ".partial";

    /** Most files of backups that are listed. */
    int MAX_FILES = 100_000;

    /** Returns where it is, as operators name it. */
    String location();

    /** Returns the files whose names begin so, in no order. */
    List<StoredFile> list(String prefix) throws IOException;

    /** Stores a copy of a file durably. The name has all of it, or what it had before. */
    void put(String name, Path source) throws IOException;

    /**
     * Copies a file.
     *
     * @param target is there, and is overwritten
     * @param maxBytes it fails if there are more
     */
    void get(String name, Path target, long maxBytes) throws IOException;

    /** Deletes a file, if it is there. */
    void delete(String name) throws IOException;

    /** A file, and when it was stored by the clock of the storage. */
    record StoredFile(String name, long bytes, Instant written) {}
}
