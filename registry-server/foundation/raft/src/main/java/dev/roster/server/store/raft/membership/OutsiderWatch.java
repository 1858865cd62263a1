package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.OutsiderException;
import dev.roster.server.store.raft.transport.PeerStatus;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import io.atomix.cluster.MemberId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member with data if it was removed from its cluster, or its data belongs to another cluster than that of the
 * configured members. It queries each other member until that member reports the same cluster, and all members when
 * there has been no leader for a while.
 *
 * <p>Used by one thread; responses are handled on others.
 */
public final class OutsiderWatch {

    private static final Logger LOG = LoggerFactory.getLogger(OutsiderWatch.class);

    /** Long enough for several normal elections. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final PeerStatusRpc inquiry;
    private final Supplier<List<MemberId>> others;
    private final Supplier<UUID> cluster;
    private final List<UUID> left;
    private final LongSupplier configuration;
    private final BooleanSupplier hasLeader;
    private final LongSupplier nanoTime;
    private final FatalHandler fatal;
    private final Set<MemberId> same = ConcurrentHashMap.newKeySet();
    private final Set<MemberId> strangers = ConcurrentHashMap.newKeySet();
    private volatile long leaderSeen;
    private volatile boolean stopped;

    /**
     * Creates the watch.
     *
     * @param others the known members, except this one
     * @param cluster the cluster that this member's data belongs to
     * @param left clusters that its data was force-created from, whose members may come back
     * @param configuration index of the active member list
     * @param hasLeader whether this member hears from a leader
     */
    public OutsiderWatch(PeerStatusRpc inquiry, Supplier<List<MemberId>> others, Supplier<UUID> cluster,
            List<UUID> left,
            LongSupplier configuration, BooleanSupplier hasLeader, LongSupplier nanoTime, FatalHandler fatal) {
        this.inquiry = inquiry;
        this.others = others;
        this.cluster = cluster;
        this.left = left;
        this.configuration = configuration;
        this.hasLeader = hasLeader;
        this.nanoTime = nanoTime;
        this.fatal = fatal;
        this.leaderSeen = nanoTime.getAsLong();
    }

    /** Runs a check; call about once a second. */
    public void tick() {
        if (stopped) {
            return;
        }
        boolean alone = hasNoLeader();
        for (MemberId other : others.get()) {
            if (alone || !same.contains(other)) {
                var _ = inquiry.ask(other).thenAccept(status -> heard(other, status));
            }
        }
    }

    /** Restarts the wait for a leader when this member is admitted, since it cannot have heard from one before. */
    public void admitted() {
        leaderSeen = nanoTime.getAsLong();
    }

    /** Returns whether there has been no leader for longer than elections take; call about once a second. */
    public boolean hasNoLeader() {
        long now = nanoTime.getAsLong();
        if (hasLeader.getAsBoolean()) {
            leaderSeen = now;
        }
        return now - leaderSeen > PATIENCE.toNanos();
    }

    private void heard(MemberId other, PeerStatus status) {
        UUID theirs = status.cluster();
        if (theirs == null) {
            return;
        }
        if (theirs.equals(cluster.get())) {
            same.add(other);
            strangers.remove(other);
            if (status.hasData() && status.asker() == PeerStatus.Role.UNKNOWN
                    && status.configuration() > 0 && status.configuration() >= configuration.getAsLong()) {
                stop("This member was removed from the cluster. To rejoin, add it again and start it with an"
                        + " empty data directory.", true);
            }
        } else if (left.contains(theirs)) {
            if (same.add(other)) {
                LOG.warn(
                        "{} has data of the previous cluster; this member does not talk to it. Stop it, and"
                                + " start it with an empty data directory once it is added",
                        other);
            }
        } else if (strangers.add(other)) {
            LOG.error("The data of {} belongs to another cluster, {}; this member does not talk to it", other, theirs);
            if (strangers.size() * 2 > others.get().size()) {
                stop("The data of this member belongs to another cluster, " + cluster.get() + ", than that of "
                        + strangers
                        + ". Give it its own data directory with roster.data-dir, or correct roster.cluster.members.",
                        false);
            }
        }
    }

    private void stop(String why, boolean removed) {
        if (!stopped) {
            stopped = true;
            fatal.fatal(why, new OutsiderException(removed));
        }
    }
}
