package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Restoration;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.file.AtomicFile;
import dev.roster.server.restore.RestoreRules;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.disk.Divergence;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import dev.roster.server.store.raft.engine.LoneMember;
import dev.roster.server.store.state.ReplicatedStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Disaster recovery after quorum loss: makes a stopped member the only member of a new cluster that starts with all of
 * its data. The new state is built beside the old one and swapped in at the end; the old state is kept.
 */
@Command(name = "force-new-cluster", description = "Recovers from quorum loss: shows a stopped member's data, and creates a new cluster from it.", footer = "%nExample: bin/roster force-new-cluster --roster.data-dir=data")
public final class ForceNewClusterCommand implements Callable<String> {

    /** The required confirmation, to prevent accidental use. */
    static final String CONFIRMATION = "lose-what-only-others-had";

    /** Where the new state is built. */
    private static final String BUILT = "new-cluster";

    /** Where the old state is kept afterwards. */
    private static final String KEPT = "raft-before-new-cluster";

    @Mixin
    private final DataDirectoryOption configured = new DataDirectoryOption();

    @Option(names = "--confirm", paramLabel = CONFIRMATION, description = "Create the new cluster; without it nothing is changed.")
    private @Nullable String confirmation;

    /** Rejects a directory in which the command was interrupted in its last step: a server would assume data loss. */
    public static void refuseUnfinished(DataDirectory data) {
        if (isUnfinished(data.path())) {
            throw new StartRefusedException(
                    "In the data directory " + data.path() + " 'force-new-cluster' was interrupted.",
                    "Run the command again to finish.");
        }
    }

    private static boolean isUnfinished(Path data) {
        return !Files.exists(data.resolve(DataDirectory.LOG_FOLDER)) && Files.exists(data.resolve(KEPT))
                && Files.exists(data.resolve(BUILT));
    }

    @Override
    public String call() throws IOException, Refused {
        try (DataDirectory data = StoppedMember.open(configured.path)) {
            Path built = data.path().resolve(BUILT);
            if (isUnfinished(data.path())) {
                putInPlace(data.path(), built);
                return "The interrupted run is complete. " + next("this member");
            }
            if (Files.exists(data.path().resolve(KEPT))) {
                throw new Refused("There is " + data.path().resolve(KEPT)
                        + " from an earlier time already. Nothing was changed. Move it away first.");
            }
            Path file = data.scratch("survivor").resolve("all.backup");
            LoneMember.Origin origin = new StoppedMember(data).backUp(file);
            BackupFile backup = BackupFile.check(file);
            String found = describe(data.path(), origin, backup);
            if (!CONFIRMATION.equals(confirmation)) {
                throw new Refused(found + "\nNothing was changed. If " + origin.member()
                        + " has the newest surviving data, run again with --confirm=" + CONFIRMATION);
            }
            FileSystemUtils.deleteRecursively(built);
            build(built, origin, backup, data.scratch("survivor"));
            AtomicFile.rename(data.path().resolve(DataDirectory.LOG_FOLDER), data.path().resolve(KEPT));
            putInPlace(data.path(), built);
            return found + "\n" + next(origin.member()) + "\nThe old state is in " + data.path().resolve(KEPT)
                    + "; delete it once the cluster is healthy.";
        }
    }

    private static String describe(Path data, LoneMember.Origin origin, BackupFile backup) {
        return """
                %s has the data of %s, of a cluster of %s: %d keys at revision %d.
                %sWhatever the others acknowledged without %s is lost, and so is the history that clients catch up by.%s"""
                .formatted(data, origin.member(), origin.members(), backup.contents().keys(),
                        backup.contents().header().revision().value(),
                        origin.lastEntry().map(time -> "It last heard of a change of the log at " + time + ".\n")
                                .orElse(""),
                        origin.member(),
                        (origin.abstained()
                                ? "\nIt had lost its data once before and was still resyncing: much may be missing."
                                : "")
                                + (Files.exists(data.resolve(DataDirectory.LOG_FOLDER).resolve(Divergence.FILE))
                                        ? "\nIt has diverged from the others: its last entries, and that time, may be theirs."
                                        : ""));
    }

    private static String next(String member) {
        return """
                A new cluster begins with the next start of %s, as its only member. Members of the old one can't join it with their
                data: give each an empty data directory, then 'bin/roster members add NAME', start it, and 'members promote NAME'."""
                .formatted(member);
    }

    private static void build(Path built, LoneMember.Origin origin, BackupFile backup, Path scratch)
            throws IOException, Refused {
        try (LoneMember founder = LoneMember.begin(built, origin)) {
            ReplicatedStore store = new ReplicatedStore(founder.replicator(), Runnable::run);
            Outcome.await(store.agreeOn(backup.contents().dataVersion()));
            InstantSource clock = InstantSource.system();
            new Restoration(store, () -> StoppedMember.state(origin, null), scratch,
                    () -> AtomixReplicator.MAX_STATE_BYTES, clock,
                    new RestoreRules(store, SecretVault.closed(store, clock))).seed(backup);
            founder.takeSnapshot();
        } catch (MemberStartException | StoreException | UncheckedIOException e) {
            FileSystemUtils.deleteRecursively(built);
            throw new Refused("The new cluster could not be created: " + e.getMessage()
                    + ". The old state is in its place. Check that the disk has room for three times the state.");
        }
    }

    /** The last step; idempotent. */
    private static void putInPlace(Path data, Path built) throws IOException {
        if (Files.exists(built.resolve("member"))) {
            Files.move(built.resolve("member"), data.resolve("member"), StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        AtomicFile.rename(built.resolve(DataDirectory.LOG_FOLDER), data.resolve(DataDirectory.LOG_FOLDER));
        FileSystemUtils.deleteRecursively(built);
    }
}
