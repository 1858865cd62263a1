package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.disk.ClusterIdentity;
import dev.roster.server.store.raft.transport.PeerStatus;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import io.atomix.cluster.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the role of a member without data: founder of a new cluster, voter that has lost its data, or newly added
 * learner.
 *
 * <p>It queries the other members. If one has data, the cluster exists and that member reports the role. If none has
 * data, the cluster is new. Until either is known it waits: otherwise two empty members could elect one of themselves
 * and permanently discard the data that only the third still has.
 *
 * <p>A member with a persisted vote has lost nothing and skips this. The voters of the first election may stop before
 * they have an entry; if the leader's entries made them assume data loss, they would never regain their votes.
 */
public final class Bootstrap {

    private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

    private static final long RETRY_MILLIS = 200;

    /** Rounds before it logs what it is waiting for: 3 s. */
    private static final int SILENT_ROUNDS = 15;

    private final PeerStatusRpc inquiry;
    private final MemberId self;
    private final ClusterIdentity identity;
    private final List<MemberId> others;
    private final ScheduledExecutorService timer;
    private final BiConsumer<UUID, MemberId> stranger;
    private final Map<MemberId, PeerStatus> withoutData = new TreeMap<>(Comparator.comparing(MemberId::id));
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private boolean isStranger;
    private int rounds;

    /**
     * The result of the bootstrap.
     *
     * @param cluster the cluster that this member belongs to
     * @param role a founder of a new cluster, a voter that has lost its data, a learner or a read replica
     * @param configuration index of a committed member list that includes this member, 0 if none is known
     */
    public record Outcome(UUID cluster, Role role, long configuration) {

        public enum Role {
            FOUNDER, VOTER, LEARNER, REPLICA
        }
    }

    /**
     * Creates the bootstrap.
     *
     * @param others the configured members, except this one
     * @param stranger called for each response from a member whose cluster does not list this one
     */
    public Bootstrap(PeerStatusRpc inquiry, MemberId self, ClusterIdentity identity, List<MemberId> others,
            ScheduledExecutorService timer, BiConsumer<UUID, MemberId> stranger) {
        this.inquiry = inquiry;
        this.self = self;
        this.identity = identity;
        this.others = others;
        this.timer = timer;
        this.stranger = stranger;
    }

    /** Queries the other members until the outcome is known. */
    public CompletableFuture<Outcome> find() {
        ask();
        return outcome;
    }

    /** Returns the proposal that another member had when this one founded the cluster with it, or null. */
    public synchronized @Nullable UUID founderProposal(MemberId other) {
        PeerStatus status = withoutData.size() == others.size() ? withoutData.get(other) : null;
        return status == null ? null : status.proposal();
    }

    private synchronized void ask() {
        if (outcome.isDone()) {
            return;
        }
        if (withoutData.size() == others.size()) {
            outcome.complete(new Outcome(newCluster(), Outcome.Role.FOUNDER, 0));
            return;
        }
        rounds++;
        if (rounds == SILENT_ROUNDS) {
            sayForWhat();
        }
        for (MemberId other : others) {
            if (!withoutData.containsKey(other)) {
                var _ = inquiry.ask(other).thenAccept(status -> answered(other, status));
            }
        }
        var _ = timer.schedule(this::ask, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void sayForWhat() {
        if (isStranger) {
            LOG.warn(
                    "This member, {}, is not part of the cluster. Waiting until it is added: bin/roster members add {}",
                    self.id(), self.id());
        } else {
            LOG.warn("This member has no data. Waiting for {}: bootstrapping a new cluster needs all members",
                    others.stream().filter(other -> !withoutData.containsKey(other)).toList());
        }
    }

    /** All members choose the same id: one already adopted, or else the proposal of the first member by name. */
    private UUID newCluster() {
        for (PeerStatus other : withoutData.values()) {
            UUID begun = other.cluster();
            if (begun != null) {
                return begun;
            }
        }
        UUID first = identity.proposal();
        String name = self.id();
        for (Map.Entry<MemberId, PeerStatus> other : withoutData.entrySet()) {
            if (other.getKey().id().compareTo(name) < 0) {
                name = other.getKey().id();
                first = other.getValue().proposal();
            }
        }
        return first;
    }

    private synchronized void answered(MemberId other, PeerStatus status) {
        UUID cluster = status.cluster();
        if (!status.hasData()) {
            withoutData.put(other, status);
        } else if (cluster != null) {
            switch (status.asker()) {
                case VOTER -> outcome.complete(new Outcome(cluster,
                        isLateFounder(status) ? Outcome.Role.FOUNDER : Outcome.Role.VOTER, status.configuration()));
                case LEARNER -> {
                    // An addition that is not committed may be rolled back, and then has to be asked for again.
                    if (status.configuration() > 0) {
                        outcome.complete(new Outcome(cluster, Outcome.Role.LEARNER, status.configuration()));
                    }
                }
                case UNKNOWN, REPLICA -> {
                    isStranger = true;
                    stranger.accept(cluster, other);
                }
            }
        }
    }

    /** A member that still has the proposal that the founders saw, and has never joined, has lost nothing. */
    private boolean isLateFounder(PeerStatus status) {
        return identity.cluster() == null && status.proposal().equals(identity.proposal());
    }
}
