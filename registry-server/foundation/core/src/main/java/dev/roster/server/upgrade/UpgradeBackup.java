package dev.roster.server.upgrade;

import dev.roster.server.backup.schedule.LocalBackups;
import dev.roster.server.store.DataVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The backups that a member saves before it raises the data version. The release that wrote the data can restore them. */
public final class UpgradeBackup {
    /** The file in the data directory that is saved when the upgrade is finalized. */
    public static final String FILE = "before-upgrade.backup";
    /** The one that is saved at the first start on data from before the previous release. */
    static final String FILE_OF_OLDER_DATA = "before-first-start.backup";

    private final LocalBackups backups;

    public UpgradeBackup(LocalBackups backups) {
        this.backups = backups;
    }

    /** Returns the file, or nothing if another member has raised the version meanwhile. */
    Optional<Path> saveBefore(DataVersion next) throws IOException {
        return backups.save(next.equals(DataVersion.NEWEST) ? FILE : FILE_OF_OLDER_DATA,
                file -> next.isAfter(file.contents().dataVersion()));
    }
}
