package dev.roster.server.store.raft.compaction;

import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.consensus.FollowerGuard;
import dev.roster.server.store.raft.snapshot.PartialSnapshot;
import dev.roster.server.store.raft.snapshot.SnapshotDraft;
import dev.roster.server.store.raft.snapshot.SnapshotHead;
import dev.roster.server.store.raft.snapshot.SnapshotMessages;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.Catalog;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.Hold;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.Offer;
import dev.roster.server.store.raft.snapshot.StateFiles;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.utils.time.WallClockTimestamp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a snapshot for a member that is behind the leader's log. The leader's offers drive it: each one may choose a source,
 * repeat a request or install the finished download.
 *
 * <p>Any member's snapshot will do, since it holds only committed entries. It is installed only while handling an offer of
 * the current term, so the rules of Raft §7 apply as if that leader had sent it.
 *
 * <p>The first source is not the leader if there is a choice, which spares the leader and survives its failure. Members
 * take their snapshots at different entries, so a download starts over if no other member has the file of a lost source.
 * Used by the Raft thread only.
 */
final class SnapshotPuller {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPuller.class);

    /** Catalogs are requested every second. A member that has missed two is not chosen. */
    private static final Duration CATALOG_LIFETIME = Duration.ofMillis(2_500);

    private final DurableRaftContext raft;
    private final ClusterCommunicationService messages;
    private final StateFiles files;
    private final SnapshotRetention retention;
    private final Executor disk;
    private final LongSupplier nanoTime;
    private final Map<MemberId, Candidate> candidates = new TreeMap<>();
    private final Set<MemberId> failed = new HashSet<>();
    private @Nullable SnapshotDownload download;
    private boolean catchingUp;
    private volatile long target;

    private record Candidate(MemberId member, Catalog catalog, long heardAt) {}

    SnapshotPuller(DurableRaftContext raft, ClusterCommunicationService messages, StateFiles files,
            SnapshotRetention retention, Executor disk, LongSupplier nanoTime) {
        this.raft = raft;
        this.messages = messages;
        this.files = files;
        this.retention = retention;
        this.disk = disk;
        this.nanoTime = nanoTime;
        SnapshotHead interrupted = PartialSnapshot.find(files);
        if (interrupted != null) {
            download = new SnapshotDownload(raft, messages, files, disk, nanoTime, interrupted);
        }
    }

    void open() {
        var _ = messages.<Offer, Long>subscribe(SnapshotMessages.OFFER, Offer::decode,
                offer -> CompletableFuture.completedFuture(offer)
                        .thenComposeAsync(_ -> raft.history().compareWith(offer.leader(), offer.term()),
                                raft.getThreadContext())
                        .thenApplyAsync(_ -> onOffer(offer), raft.getThreadContext()),
                SnapshotMessages::encodeProgress);
    }

    /** Returns the name of the state file that is being pulled. */
    Optional<String> file() {
        return Optional.ofNullable(download).map(running -> running.head().manifest().fileName());
    }

    /** Renews this member's holds until it has caught up, and then ends them. Call every second. */
    void tick() {
        // A later leader may have had the entries in its log.
        if (download != null && download.index() <= covered()) {
            drop();
        }
        if (catchingUp) {
            catchingUp = download != null || raft.getCommitIndex() < raft.peers().leaderCommitIndex();
            sendHolds();
        }
    }

    /** Returns the commit index in the last offer that needed a pull, or 0. Thread-safe. */
    long target() {
        return target;
    }

    private long covered() {
        return Math.max(raft.getCommitIndex(), raft.snapshots().boundary().index());
    }

    private long onOffer(Offer offer) {
        if (offer.term() < raft.getTerm() || raft.isEnding() || raft.history().ignores(offer.term())
                || raft.getRole() == RaftServer.Role.INACTIVE) {
            return SnapshotMessages.REJECTED;
        }
        follow(offer);
        if (covered() >= offer.oldest()) {
            return SnapshotMessages.INSTALLED;
        }
        if (download != null && (download.index() < offer.oldest()
                || (download.isComplete() && download.index() > offer.newest()))) {
            LOG.warn("The leader cannot continue from entry {}, so another snapshot is pulled",
                    download.index());
            drop();
        }
        if (download != null && download.isComplete()) {
            install(download.head());
            return SnapshotMessages.INSTALLED;
        }
        catchingUp = true;
        target = offer.committed();
        if (needsSource(offer.leader())) {
            chooseSource(offer);
            sendHolds();
        }
        if (download != null) {
            download.proceed();
        }
        return raft.peers().snapshotPiecesReceived();
    }

    private void follow(Offer offer) {
        raft.adoptTerm(offer.term());
        if (raft.getRole() == RaftServer.Role.CANDIDATE) {
            raft.transition(RaftServer.Role.FOLLOWER);
        }
        raft.peers().noteLeaderCommitIndex(offer.committed());
        // This also records the leader and resets the election timer.
        FollowerGuard.dropPieces(raft, offer.leader());
    }

    /** The leader gets the whole timeout, so that a slow network does not make a member switch sources for ever. */
    private boolean needsSource(MemberId leader) {
        return download == null || download.source() == null
                || (download.isOverdue() && !(leader.equals(download.source()) && download.awaitsResponse()));
    }

    private void chooseSource(Offer offer) {
        if (download != null && download.source() != null) {
            failed.add(download.source());
        }
        boolean mayStartOver = download == null || download.isOverdue();
        candidates.values().removeIf(one -> nanoTime.getAsLong() - one.heardAt() > CATALOG_LIFETIME.toNanos());
        List<Candidate> usable = new ArrayList<>(candidates.values());
        usable.removeIf(one -> !canResume(one) && !(mayStartOver && one.catalog().suits(offer)));
        // Members that start together spread over the sources.
        Collections.shuffle(usable);
        boolean preferLeader = !failed.isEmpty();
        usable.stream().max(Comparator
                .comparing((Candidate one) -> !failed.contains(one.member()) || one.member().equals(offer.leader()))
                .thenComparing(this::canResume)
                // The quorum must not wait for a replica, which may be overloaded or scaled away.
                .thenComparing(one -> !isVoter(raft.localMemberId()) || isVoter(one.member()))
                .thenComparing(one -> one.member().equals(offer.leader()) == preferLeader)).ifPresent(this::pullFrom);
    }

    private boolean isVoter(MemberId member) {
        return raft.configuration().isVoter(member);
    }

    private boolean canResume(Candidate candidate) {
        return file().filter(candidate.catalog().files()::contains).isPresent();
    }

    private void pullFrom(Candidate source) {
        if (download == null || !canResume(source)) {
            if (download != null) {
                download.cancel();
            }
            download = new SnapshotDownload(raft, messages, files, disk, nanoTime,
                    Objects.requireNonNull(source.catalog().current()));
        }
        download.useSource(source.member());
    }

    private void sendHolds() {
        long position = download == null ? covered() : download.index();
        Hold hold = new Hold(raft.localMemberId().id(), catchingUp ? position : 0);
        for (RaftMemberContext other : raft.getCluster().getRemoteMemberStates()) {
            MemberId member = other.getMember().memberId();
            var _ = messages
                    .send(SnapshotMessages.HOLD, hold, Hold::encode, Catalog::decode, member, SnapshotMessages.TIMEOUT)
                    .thenAcceptAsync(
                            catalog -> candidates.put(member, new Candidate(member, catalog, nanoTime.getAsLong())),
                            raft.getThreadContext());
        }
    }

    /** The rename of the snapshot file is the commit point. A member that crashes after it adjusts its log when it starts. */
    private void install(SnapshotHead head) {
        retention.keepCurrent();
        raft.remember(() -> {
            SnapshotDraft draft = raft.snapshots().newTemporarySnapshot(head.manifest().index(),
                    new WallClockTimestamp());
            draft.append(ByteBuffer.wrap(head.content()));
            draft.complete();
        });
        raft.beginLogBehindSnapshot();
        drop();
        LOG.info("Received the snapshot of entry {}", head.manifest().index());
    }

    private void drop() {
        Objects.requireNonNull(download).cancel();
        download = null;
        failed.clear();
        disk.execute(() -> PartialSnapshot.forget(files));
    }
}
