package dev.roster.server.store.raft;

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
 * Has the cluster take this member in without an admin, where whoever deploys it wants that: it asks to be added while it has no data and
 * is unknown to the others, and for a vote while it is a learner. The leader decides as it does for an admin. A member that was
 * removed has data, so it does not come back by itself. May be used by any thread.
 */
final class AutoJoin {

    private static final Logger LOG = LoggerFactory.getLogger(AutoJoin.class);

    /** Between two requests for a vote. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final boolean wanted;
    private final ClusterCommunicationService messages;
    private final MemberId self;
    private final LongSupplier nanoTime;
    private final Set<MemberId> asked = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean asksForVote = new AtomicBoolean();
    private volatile long lastVote;

    /**
     * Makes it.
     *
     * @param wanted whether this member asks at all
     * @param messages heard by members of every cluster
     */
    AutoJoin(boolean wanted, ClusterCommunicationService messages, MemberId self, LongSupplier nanoTime) {
        this.wanted = wanted;
        this.messages = messages;
        this.self = self;
        this.nanoTime = nanoTime;
        this.lastVote = nanoTime.getAsLong();
    }

    /** Tells whether this member asks at all. */
    boolean isWanted() {
        return wanted;
    }

    /** Asks a member of a cluster that does not know this one; if it leads, it adds this one. To be called until that is so. */
    void askToBeAdded(UUID cluster, MemberId other) {
        if (wanted && asked.add(other)) {
            var _ = MembershipRelay.askToBeAdded(messages, cluster, self, other).whenComplete((answer, error) -> {
                LOG.debug("asked {} to be added", other, error);
                asked.remove(other);
            });
        }
    }

    /**
     * Asks for a vote now and then; to be called often.
     *
     * @param learns whether this member takes part without a vote
     * @param leader makes changes, or refuses them as long as too much is missing here
     */
    void askForVote(BooleanSupplier learns, Function<MembershipChange, CompletableFuture<Void>> leader) {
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
