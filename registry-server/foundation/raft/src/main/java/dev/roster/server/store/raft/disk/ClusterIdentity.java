package dev.roster.server.store.raft.disk;

import dev.roster.server.store.raft.MemberStartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The id of the cluster that a member's data belongs to. Members of different clusters never communicate, whatever
 * their addresses and names: one would lose what the other acknowledged. Durable and thread-safe.
 *
 * <p>Each member of a new cluster persists a random proposal; that of the member whose name sorts first becomes the
 * cluster id. So all agree, however often they restart meanwhile.
 */
public final class ClusterIdentity {

    private static final String PROPOSAL = "proposal=";
    private static final String CLUSTER = "cluster=";

    /** Sibling file with the ids of the clusters that this one was force-created from, one per line; else absent. */
    private static final String LEFT = "left";

    private final Path file;
    private final UUID proposal;
    private volatile @Nullable UUID cluster;

    private ClusterIdentity(Path file, UUID proposal, @Nullable UUID cluster) {
        this.file = file;
        this.proposal = proposal;
        this.cluster = cluster;
    }

    /**
     * Opens the file, making it when this member has no data yet.
     *
     * @throws MemberStartException if it can't be read, or is missing though there is data
     */
    public static ClusterIdentity open(Path file, boolean hasData, Supplier<UUID> random) {
        if (!Files.exists(file)) {
            if (hasData) {
                throw new MemberStartException(
                        "The file " + file + ", which holds the cluster id, is missing.",
                        MemberStartException.TAKE_STATE_ANEW);
            }
            ClusterIdentity made = new ClusterIdentity(file, random.get(), null);
            made.write();
            return made;
        }
        try {
            List<String> lines = Files.readAllLines(file);
            UUID proposal = value(lines, PROPOSAL);
            UUID cluster = value(lines, CLUSTER);
            if (proposal != null && (cluster != null || !hasData)) {
                return new ClusterIdentity(file, proposal, cluster);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(file, e);
        }
        throw damaged(file, null);
    }

    private static @Nullable UUID value(List<String> lines, String name) {
        return lines.stream().filter(line -> line.startsWith(name)).map(line -> line.substring(name.length()))
                .map(UUID::fromString).findFirst().orElse(null);
    }

    private static MemberStartException damaged(Path file, @Nullable Throwable cause) {
        return new MemberStartException("The file " + file + ", which holds the cluster id, is damaged.",
                MemberStartException.TAKE_STATE_ANEW, cause);
    }

    /** Returns the id that this member would give to a new cluster. */
    public UUID proposal() {
        return proposal;
    }

    /** Returns the cluster id, null until this member has joined one. */
    public @Nullable UUID cluster() {
        return cluster;
    }

    /** Returns the cluster id; this member must have joined one. */
    public UUID id() {
        UUID joined = cluster;
        if (joined == null) {
            throw new IllegalStateException("this member has not joined a cluster yet");
        }
        return joined;
    }

    /** Binds this member to a cluster permanently. Durable on return. */
    public synchronized UUID adopt(UUID joined) {
        UUID present = cluster;
        if (present == null) {
            cluster = joined;
            write();
            return joined;
        }
        return present;
    }

    /**
     * Records the clusters whose data a new cluster is force-created from. Their members may return with their data,
     * which is not a cause for alarm.
     */
    public static void leave(Path raft, List<UUID> clusters) {
        String lines = clusters.stream().map(UUID::toString).collect(Collectors.joining("\n"));
        MemberDirectory.writeSynced(raft.resolve(LEFT), lines.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the clusters that this member's data was force-created from. */
    public List<UUID> left() {
        Path left = file.resolveSibling(LEFT);
        try {
            return Files.exists(left) ? Files.readAllLines(left).stream().map(UUID::fromString).toList() : List.of();
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(left, e);
        }
    }

    private void write() {
        UUID joined = cluster;
        MemberDirectory.writeSynced(file, (PROPOSAL + proposal + "\n" + (joined == null ? "" : CLUSTER + joined + "\n"))
                .getBytes(StandardCharsets.UTF_8));
    }
}
