package dev.roster.server.backup.schedule;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Backups;
import dev.roster.server.store.BackupReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** A backup in a local file, with the fingerprint that its restore must match. */
public final class TakenBackup {
    final Path file;
    final BackupName name;
    final String fingerprint;

    private TakenBackup(Path file, BackupName name, String fingerprint) {
        this.file = file;
        this.name = name;
        this.fingerprint = fingerprint;
    }

    /** Writes a backup of this member's store, and fingerprints the store separately for verification. */
    static TakenBackup of(Backups.Backup backup, String cluster, Path file) throws IOException {
        try (OutputStream output = Files.newOutputStream(file)) {
            backup.writeTo(output);
        }
        Fingerprint live = new Fingerprint();
        backup.show(live);
        return new TakenBackup(file, new BackupName(backup.time(), BackupName.shortId(cluster), backup.revision()),
                live.finish());
    }

    /**
     * Wraps a backup that was downloaded from a server.
     *
     * @param cluster the id of its cluster
     */
    public static TakenBackup of(BackupFile backup, UUID cluster) throws IOException {
        BackupReader.BackupHeader header = backup.contents().header();
        return new TakenBackup(backup.path(),
                new BackupName(header.time(), BackupName.shortId(cluster.toString()), header.revision().value()),
                Fingerprint.ofContents(backup.path()));
    }
}
