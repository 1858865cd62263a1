package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.backup.Backups;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.file.AtomicFile;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.engine.LoneMember;
import dev.roster.server.store.state.ReplicatedStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** The data of a member that does not run, for commands that need no other member. */
public final class StoppedMember {
    private final DataDirectory data;

    StoppedMember(DataDirectory data) {
        this.data = data;
    }

    /**
     * Opens a data directory.
     *
     * @throws Refused if there is none, or a process uses it
     */
    static DataDirectory open(Path directory) throws Refused {
        if (!Files.isDirectory(directory)) {
            throw new Refused(
                    "There is no directory " + directory + ". Give that of the member with --roster.data-dir.");
        }
        try {
            return DataDirectory.open(directory);
        } catch (StartRefusedException e) {
            throw new Refused(e.getMessage() + " " + e.action());
        }
    }

    /** Writes a backup of all that is in a data directory, or no file at all. */
    public static void backUp(Path directory, Path file) throws IOException {
        try (DataDirectory data = open(directory)) {
            Path written = data.scratch("backup").resolve("all.backup");
            new StoppedMember(data).backUp(written);
            AtomicFile.move(written, file);
        } catch (Refused e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Writes a backup of all that the member had.
     *
     * @return the source of the data
     * @throws Refused if it can't be read; nothing was changed
     */
    LoneMember.Origin backUp(Path file) throws IOException, Refused {
        Path copy = data.scratch("stopped").resolve("copy");
        try (LoneMember member = LoneMember.ofCopy(data.path(), copy);
                OutputStream output = Files.newOutputStream(file)) {
            ClusterState state = state(member.origin(),
                    member.origin().clusters().stream().map(UUID::toString).reduce((_, last) -> last).orElse(null));
            new Backups(new ReplicatedStore(member.replicator(), Runnable::run), () -> state, Instant::now).begin()
                    .writeTo(output);
            return member.origin();
        } catch (MemberStartException e) {
            throw new Refused("The data of this member can't be used: " + e.reason()
                    + " Nothing was changed. Try another member, or restore a backup.");
        } catch (StoreException | UncheckedIOException e) {
            throw new Refused("The data of this member could not be read: " + e.getMessage()
                    + ". Nothing was changed. Check that the disk has room for a copy.");
        } finally {
            FileSystemUtils.deleteRecursively(copy);
        }
    }

    static ClusterState state(LoneMember.Origin origin, @Nullable String cluster) {
        List<ClusterMember> members = origin.members().stream()
                .map(id -> new ClusterMember(id, null, true, false, null, null)).toList();
        return new ClusterState(cluster, origin.member(), origin.member(), 0, 0, members, 1, true);
    }
}
