package dev.roster.server.store.raft.engine;

import dev.roster.server.store.Outcome;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.HoldBackRules;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.consensus.ConfigurationLedger;
import dev.roster.server.store.raft.disk.ClusterIdentity;
import dev.roster.server.store.raft.disk.Divergence;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.log.SegmentFile;
import dev.roster.server.store.raft.snapshot.SnapshotManifest;
import dev.roster.server.store.state.Replicator;
import dev.roster.server.store.state.StateMachine;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.protocols.raft.storage.system.MetaStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A single-member cluster for an operator's command: it runs on a copy of a stopped member's data, to read all of it,
 * or on an empty directory, to start a new cluster. It opens no port and expires no lease. The caller must ensure that
 * no other process uses the directories.
 */
public final class LoneMember implements AutoCloseable {

    /** How long the entries of a log may take to be applied. */
    private static final Duration LOG_PATIENCE = Duration.ofMinutes(10);

    /** How long one write may take. */
    private static final Duration WRITE_PATIENCE = Duration.ofMinutes(1);

    /** Without these files a member uses the configured members; {@code roster.conf} is Atomix's own list. */
    private static final Set<String> LEFT_OUT = Set.of("members", "roster.conf", "abstains", Divergence.FILE);

    static {
        KryoWithoutUnsafe.apply();
    }

    private final AtomixReplicator replicator;
    private final CompletableFuture<Void> failure;
    private final Origin origin;

    /**
     * The source of the data.
     *
     * @param clusters its cluster, and those that this one was force-created from
     * @param member the member's name
     * @param members all members of its cluster, as far as it knew
     * @param lastEntry the time of its last log entry, by the leader's clock; empty if it has none
     * @param abstained whether it was still recovering from the others after losing its data
     */
    public record Origin(List<UUID> clusters, String member, List<String> members, Optional<Instant> lastEntry,
            boolean abstained) {}

    private LoneMember(AtomixReplicator replicator, CompletableFuture<Void> failure, Origin origin) {
        this.origin = origin;
        this.replicator = replicator;
        this.failure = failure;
    }

    /**
     * Runs a copy of a stopped member, and returns when it has applied its entire log, committed or not: the other
     * members, which would know, are gone.
     *
     * @param copy a directory that does not exist yet, on the same disk
     * @throws MemberStartException if there is no data, or it is damaged
     */
    public static LoneMember ofCopy(Path directory, Path copy) throws IOException {
        String member = MemberDirectory.memberOf(directory);
        Path raft = Files.createDirectories(copy.resolve("raft"));
        Files.copy(directory.resolve("member"), copy.resolve("member"));
        try (Stream<Path> files = Files.list(directory.resolve("raft"))) {
            for (Path file : (Iterable<Path>) files::iterator) {
                String name = String.valueOf(file.getFileName());
                if (name.endsWith(".snapshot") || name.endsWith(SnapshotManifest.FILE_SUFFIX)) {
                    // The copy never writes to these, and they are as large as the state.
                    Files.createLink(raft.resolve(name), file);
                } else if (!name.endsWith(".draft") && !name.endsWith(".tmp")) {
                    Files.copy(file, raft.resolve(name));
                }
            }
        }
        Origin origin = originOf(raft, member);
        for (String list : LEFT_OUT) {
            Files.deleteIfExists(raft.resolve(list));
        }
        return start(copy, origin, LOG_PATIENCE);
    }

    private static Origin originOf(Path raft, String member) {
        Optional<Configuration> list = ConfigurationLedger.open(raft.resolve("members")).latest();
        if (list.isEmpty()) {
            try (MetaStore beginning = RaftNode.storage(raft).openMetaStore()) {
                list = Optional.ofNullable(beginning.loadConfiguration());
            }
        }
        List<String> members = list.stream().flatMap(known -> known.members().stream())
                .map(one -> one.memberId().id()).sorted().toList();
        Optional<Instant> last = SegmentFile.list(raft, MemberDirectory.GROUP).reversed().stream()
                .map(SegmentFile::read)
                .map(SegmentFile::lastTime).flatMap(Optional::stream).findFirst();
        ClusterIdentity identity = ClusterIdentity.open(raft.resolve("cluster"), true, UUID::randomUUID);
        List<UUID> clusters = new ArrayList<>(identity.left());
        clusters.add(identity.id());
        return new Origin(List.copyOf(clusters), member, members, last, Files.exists(raft.resolve("abstains")));
    }

    /**
     * Begins a new cluster of one member in a directory that does not exist yet; returns when it can be written to.
     *
     * @param origin the source of the data that it will get
     */
    public static LoneMember begin(Path directory, Origin origin) throws IOException {
        Path raft = Files.createDirectories(directory.resolve("raft"));
        if (!origin.clusters().isEmpty()) {
            ClusterIdentity.leave(raft, origin.clusters());
        }
        return start(directory, origin, WRITE_PATIENCE);
    }

    private static LoneMember start(Path directory, Origin origin, Duration patience) {
        String member = origin.member();
        CompletableFuture<Void> failure = new CompletableFuture<>();
        RaftConfig config = new RaftConfig(member, List.of(new MemberAddress(member, "127.0.0.1", 1)), "127.0.0.1",
                directory, RaftConfig.DEFAULT_ELECTION_TIMEOUT, RaftConfig.DEFAULT_HEARTBEAT_INTERVAL, patience, null);
        AtomixReplicator replicator = AtomixReplicator.start(config, new BatchMachine(StateMachine.empty()),
                HoldBackRules.DEFAULT, AtomixReplicator.MAX_STATE_BYTES, new SimpleMeterRegistry(),
                (message, cause) -> failure.completeExceptionally(new MemberStartException(message, "", cause)));
        replicator.ceaseToServe();
        LoneMember started = new LoneMember(replicator, failure, origin);
        try {
            started.await(replicator.logBarrier());
        } catch (RuntimeException e) {
            started.close();
            throw e;
        }
        return started;
    }

    public Origin origin() {
        return origin;
    }

    public Replicator replicator() {
        return replicator;
    }

    /**
     * Writes the state to a snapshot, so that the next start, and members that join, take it from there.
     *
     * @throws MemberStartException if it can't be written
     */
    public void takeSnapshot() {
        try {
            await(replicator.takeSnapshot());
        } catch (IllegalStateException e) {
            throw new MemberStartException("No snapshot can be written: " + e.getCause(), "", e);
        }
    }

    private void await(CompletableFuture<Void> done) {
        Outcome.await(CompletableFuture.anyOf(done, failure));
    }

    @Override
    public void close() {
        replicator.close();
    }
}
