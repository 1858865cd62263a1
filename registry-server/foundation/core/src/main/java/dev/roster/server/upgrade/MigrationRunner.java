package dev.roster.server.upgrade;

import dev.roster.server.migration.Migrations;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Store;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the migrations once the upgrade is finalized, and again after each restore. For one thread of the leader. */
public final class MigrationRunner implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(MigrationRunner.class);

    private final Store store;
    private @Nullable RestoreMark migrated;

    public MigrationRunner(Store store) {
        this.store = store;
    }

    @Override
    public void run() {
        RestoreMark restore = RestoreMark.read(store.view());
        if (DataVersion.NEWEST.isAfter(store.dataVersion()) || restore.equals(migrated)) {
            return;
        }
        int converted = Migrations.run(store);
        if (converted > 0) {
            log.info("Records converted to data version {}: {}", DataVersion.NEWEST, converted);
        }
        migrated = restore;
    }
}
