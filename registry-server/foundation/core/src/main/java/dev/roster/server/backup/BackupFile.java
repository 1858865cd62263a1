package dev.roster.server.backup;

import dev.roster.server.store.BackupReader;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.KeyValue;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A backup file that has been read completely and validated. */
public final class BackupFile {
    private final Path path;
    private final BackupReader.Contents contents;

    private BackupFile(Path path, BackupReader.Contents contents) {
        this.path = path;
        this.contents = contents;
    }

    /**
     * Reads and validates a file.
     *
     * @throws UnusableBackupException if it is not a complete backup in a format that this version knows
     * @throws IOException if it can't be read
     */
    public static BackupFile check(Path path) throws IOException {
        return check(path, path.toString());
    }

    /** Reads and validates a file, using the given name in messages. */
    public static BackupFile check(Path path, String name) throws IOException {
        return check(path, name, _ -> {});
    }

    /** Also passes every key to a consumer, which must discard them if this throws. */
    static BackupFile check(Path path, String name, Consumer<KeyValue> keys) throws IOException {
        switch (identify(path)) {
            case FOREIGN -> throw new UnusableBackupException(name + " is not a Roster backup.",
                    "Give the file that 'bin/roster backup' or GET /api/v1/cluster/backup wrote.");
            case NEWER_BACKUP -> throw newer(name);
            case BACKUP -> {
            }
        }
        try (InputStream file = new BufferedInputStream(Files.newInputStream(path), 1 << 16)) {
            BackupReader.Contents contents = BackupReader.read(new DataInputStream(file), keys);
            if (!BackupTrailer.isRightOrAbsent(path, file)) {
                throw new CorruptStateException("there is data after the final checksum");
            }
            if (contents.dataVersion().isAfter(DataVersion.NEWEST)) {
                throw newer(name);
            }
            return new BackupFile(path, contents);
        } catch (CorruptStateException e) {
            throw new UnusableBackupException(name + " is damaged or was cut short: " + e.getMessage() + ".",
                    "Nothing was changed. Use another copy of this backup, or an earlier one.");
        }
    }

    private static UnusableBackupException newer(String name) {
        return new UnusableBackupException(
                name + " was written by a newer version of Roster, in a form that this one does not know.",
                "Restore it with the version that wrote it, or a later one.", true);
    }

    private static BackupReader.Identity identify(Path path) throws IOException {
        try (InputStream file = Files.newInputStream(path)) {
            return BackupReader.identify(file.readNBytes(BackupReader.IDENTITY_BYTES));
        }
    }

    void read(Consumer<KeyValue> keys) throws IOException {
        try (DataInputStream input = open()) {
            BackupReader.read(input, keys);
        }
    }

    void read(BackupReader.Sink sink) throws IOException {
        try (DataInputStream input = open()) {
            BackupReader.read(input::readFully, sink);
        }
    }

    private DataInputStream open() throws IOException {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(path), 1 << 16));
    }

    public Path path() {
        return path;
    }

    public BackupReader.Contents contents() {
        return contents;
    }

    /** Returns the id of this backup: its revision and its seal. */
    public String id() {
        return "%d-%08x".formatted(contents.header().revision().value(), contents.seal());
    }

    /** A file can't be restored. Nothing was changed. */
    public static final class UnusableBackupException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String action;
        private final boolean newer;

        /**
         * Creates the exception.
         *
         * @param reason what is wrong with the file
         * @param action what the operator should do about it
         */
        UnusableBackupException(String reason, String action) {
            this(reason, action, false);
        }

        private UnusableBackupException(String reason, String action, boolean newer) {
            super(reason);
            this.action = action;
            this.newer = newer;
        }

        /** Returns whether the file may be valid for a newer version. */
        public boolean isNewer() {
            return newer;
        }

        /** Returns what the operator should do. */
        public String action() {
            return action;
        }
    }
}
