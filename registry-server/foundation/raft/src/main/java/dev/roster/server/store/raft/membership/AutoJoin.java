package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.MembershipChange;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins the cluster without an admin, if enabled: asks to be added as a learner while this member has no data and is
 * unknown to the others, then asks to be promoted. The leader applies the same checks as for an admin. A removed member
 * has data, so it does not rejoin automatically. Thread-safe.
 */
public final class AutoJoin {

    private static final Logger LOG = LoggerFactory.getLogger(AutoJoin.class);

    /** Interval between requests for promotion. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final boolean wanted;
    private final ClusterCommunicationService messages;
    private final MemberId self;
    private final LongSupplier nanoTime;
    private final Set<MemberId> asked = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean asksForVote = new AtomicBoolean();
    private volatile long lastVote;

    /**
     * Creates the joiner.
     *
     * @param wanted whether auto-join is enabled
     * @param messages not scoped to a cluster
     */
    public AutoJoin(boolean wanted, ClusterCommunicationService messages, MemberId self, LongSupplier nanoTime) {
        this.wanted = wanted;
        this.messages = messages;
        this.self = self;
        this.nanoTime = nanoTime;
        this.lastVote = nanoTime.getAsLong();
    }

    /** Returns whether auto-join is enabled. */
    public boolean isWanted() {
        return wanted;
    }

    /** Asks a cluster member to add this one, which it does if it is the leader. Call until it succeeds. */
    public void askToBeAdded(UUID cluster, MemberId other) {
        if (wanted && asked.add(other)) {
            MembershipChange change = new MembershipChange.AddLearner(self.id());
            var _ = MembershipRelay.ask(messages, cluster, other, change).whenComplete((answer, error) -> {
                LOG.debug("asked {} to be added", other, error);
                asked.remove(other);
            });
        }
    }

    /**
     * Periodically asks for promotion to voter; call often.
     *
     * @param learns whether this member is a learner
     * @param leader applies the change, or rejects it while this member lags too far behind
     */
    public void askForVote(BooleanSupplier learns, Function<MembershipChange, CompletableFuture<Void>> leader) {
        long now = nanoTime.getAsLong();
        if (!wanted || now - lastVote < PAUSE.toNanos() || !learns.getAsBoolean()
                || !asksForVote.compareAndSet(false, true)) {
            return;
        }
        lastVote = now;
        var _ = leader.apply(new MembershipChange.Promote(self.id())).whenComplete((done, error) -> {
            if (error == null) {
                LOG.info("This member has joined the cluster by itself and has a vote");
            } else {
                LOG.debug("no vote yet", error);
            }
            asksForVote.set(false);
        });
    }
}
