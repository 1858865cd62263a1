package dev.roster.server.backup;

import dev.roster.server.backup.BackupFile.UnusableBackupException;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.InvalidCommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A backup placed in a member's data directory before its first start, to seed the cluster. The leader restores it into
 * the empty store; other members with the same file see that it is done. No member deletes the file before then.
 */
public final class RestoreSeed {

    /** Name of the file in the data directory. */
    public static final String FILE = "restore.seed";

    private static final Logger log = LoggerFactory.getLogger(RestoreSeed.class);

    private final Path file;
    private final Restoration restoration;
    private final ClusterView cluster;
    private volatile boolean settled;

    /** How an attempt went. */
    public enum Attempt {

        /** There is nothing to restore. */
        SETTLED,

        /** There is no leader yet, or another member has to do it: try again soon. */
        WAITING,

        /** An operator must act first; the log says how. */
        REFUSED
    }

    public RestoreSeed(Path dataDirectory, Restoration restoration, ClusterView cluster) {
        this.file = dataDirectory.resolve(FILE);
        this.restoration = restoration;
        this.cluster = cluster;
        // Known at once, so that the first admin, and with it readiness, need not wait for the first attempt.
        this.settled = Files.notExists(file);
    }

    /** Returns whether there is nothing to restore. */
    public boolean isSettled() {
        return settled;
    }

    /** Attempts the restore. May block for as long as it takes to write the backup to the log. */
    public Attempt attempt() {
        if (!Files.exists(file)) {
            settled = true;
            return Attempt.SETTLED;
        }
        try {
            return attempt(BackupFile.check(file));
        } catch (InvalidCommandException e) {
            return refuse(String.valueOf(e.getMessage()));
        } catch (StoreException e) {
            log.debug("The backup has to wait for the store", e);
            return Attempt.WAITING;
        } catch (UnusableBackupException e) {
            log.error("{} {}", e.getMessage(), e.action());
            return Attempt.REFUSED;
        } catch (IOException e) {
            log.error("The backup in {} can't be read: {}", file, e.toString());
            return Attempt.REFUSED;
        }
    }

    /** Attempts the restore of a validated backup. */
    private Attempt attempt(BackupFile backup) throws IOException {
        Restoration.Holding now = restoration.look();
        if (!now.last().equals(Optional.of(backup.id()))) {
            if (!now.isEmpty()) {
                return refuse("the store is not empty");
            }
            ClusterState state = cluster.state();
            if (!state.member().equals(state.leader())) {
                return Attempt.WAITING;
            }
            Restored restored = restoration.seed(backup);
            log.info(
                    "Restored the backup of {} at revision {}, made at {}: {} keys. The store continues at revision {}.",
                    restored.backup().origin(), backup.contents().header().revision().value(), restored.backup().time(),
                    backup.contents().keys(), restored.revision().value());
        }
        Files.delete(file);
        settled = true;
        return Attempt.SETTLED;
    }

    private Attempt refuse(String why) {
        log.error("The backup in {} can't be restored: this cluster has contents already ({}). To join it as it is,"
                + " remove the file. To begin with the backup, stop all members and give each an empty data directory"
                + " with the same file.", file, why);
        return Attempt.REFUSED;
    }
}
