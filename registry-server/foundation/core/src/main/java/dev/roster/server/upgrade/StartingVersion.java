package dev.roster.server.upgrade;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a cluster the data version that it needs before it takes writes: the newest if it is new, and otherwise that of the
 * previous release, whose members may still be running. A cluster is new while its store has never been written. Thread-safe.
 */
public final class StartingVersion {
    private static final Logger log = LoggerFactory.getLogger(StartingVersion.class);

    private final Store store;
    private final UpgradeBackup backup;
    private final Consumer<String> refusal;

    /** @param refusal stops this member with a message */
    public StartingVersion(Store store, UpgradeBackup backup, Consumer<String> refusal) {
        this.store = store;
        this.backup = backup;
        this.refusal = refusal;
    }

    public boolean isReached() {
        return !DataVersion.PREVIOUS.isAfter(store.dataVersion());
    }

    /** Makes one attempt, and returns whether the version is reached. The store throws while there is no leader. */
    public synchronized boolean reach() {
        if (!isReached()) {
            // The local store is also empty, or of an old version, before a member has caught up.
            boolean isNew = Outcome.await(store.linearizableView()).revision().equals(Revision.ZERO);
            if (!isReached() && !(isNew && tryToAgreeOn(DataVersion.NEWEST).isEmpty())) {
                if (!isNew) {
                    saveBackup();
                }
                refuse(tryToAgreeOn(DataVersion.PREVIOUS));
            }
        }
        return isReached();
    }

    /** A full disk must not keep the data from opening: only a running member can free space. */
    private void saveBackup() {
        try {
            backup.saveBefore(DataVersion.PREVIOUS)
                    .ifPresent(file -> log.info("The release that wrote this data can restore the backup {}", file));
        } catch (IOException | RevisionCompactedException e) {
            log.warn("The data version is raised without a backup, which cannot be saved: {}", e.getMessage());
        }
    }

    /** Agrees on a version, or returns the members that do not support it. */
    private List<String> tryToAgreeOn(DataVersion version) {
        try {
            Outcome.await(store.agreeOn(version, true));
            return List.of();
        } catch (DataVersionUnknownException e) {
            return e.members();
        }
    }

    private void refuse(List<String> members) {
        if (!members.isEmpty()) {
            refusal.accept("A rolling upgrade needs the previous release, and these members run an older one: "
                    + String.join(", ", members) + ". Nothing was changed. Stop all members, and start this release"
                    + " on the same data; see docs/operating/upgrade.md.");
        }
    }
}
