package dev.roster.server.upgrade;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Backups;
import dev.roster.server.backup.schedule.StagingDirectory;
import dev.roster.server.backup.schedule.StagingDirectory.Draft;
import dev.roster.server.file.AtomicFile;
import dev.roster.server.store.DataVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The backup that a member saves before it finalizes an upgrade. The previous release can restore it. */
public final class UpgradeBackup {
    /** The name of the file in the data directory. */
    public static final String FILE = "before-upgrade.backup";

    private final Backups backups;
    private final StagingDirectory staging;
    private final LongSupplier stateBytes;
    private final Path file;

    /** @param staging on the disk of the data directory */
    public UpgradeBackup(Backups backups, StagingDirectory staging, LongSupplier stateBytes, Path dataDirectory) {
        this.backups = backups;
        this.staging = staging;
        this.stateBytes = stateBytes;
        this.file = dataDirectory.resolve(FILE);
    }

    /** Returns the file, or nothing if another member has finalized the upgrade meanwhile. */
    Optional<Path> save() throws IOException {
        try (Draft draft = staging.draft(stateBytes.getAsLong())) {
            try (OutputStream output = Files.newOutputStream(draft.path())) {
                backups.begin().writeTo(output);
            }
            if (BackupFile.check(draft.path()).contents().dataVersion().isAfter(DataVersion.PREVIOUS)) {
                return Optional.empty();
            }
            AtomicFile.move(draft.path(), file);
            return Optional.of(file);
        }
    }
}
