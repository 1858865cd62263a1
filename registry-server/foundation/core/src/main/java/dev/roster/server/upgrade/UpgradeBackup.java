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

/** The backups that a member saves before it raises the data version. The release that wrote the data can restore them. */
public final class UpgradeBackup {
    /** The file in the data directory that is saved when the upgrade is finalized. */
    public static final String FILE = "before-upgrade.backup";
    /** The one that is saved at the first start on data from before the previous release. */
    static final String FILE_OF_OLDER_DATA = "before-first-start.backup";

    private final Backups backups;
    private final StagingDirectory staging;
    private final LongSupplier stateBytes;
    private final Path dataDirectory;

    /** @param staging on the disk of the data directory */
    public UpgradeBackup(Backups backups, StagingDirectory staging, LongSupplier stateBytes, Path dataDirectory) {
        this.backups = backups;
        this.staging = staging;
        this.stateBytes = stateBytes;
        this.dataDirectory = dataDirectory;
    }

    /** Returns the file, or nothing if another member has raised the version meanwhile. */
    Optional<Path> saveBefore(DataVersion next) throws IOException {
        Path file = dataDirectory.resolve(next.equals(DataVersion.NEWEST) ? FILE : FILE_OF_OLDER_DATA);
        try (Draft draft = staging.draft(stateBytes.getAsLong())) {
            try (OutputStream output = Files.newOutputStream(draft.path())) {
                backups.begin().writeTo(output);
            }
            if (!next.isAfter(BackupFile.check(draft.path()).contents().dataVersion())) {
                return Optional.empty();
            }
            AtomicFile.move(draft.path(), file);
            return Optional.of(file);
        }
    }
}
