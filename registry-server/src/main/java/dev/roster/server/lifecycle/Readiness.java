package dev.roster.server.lifecycle;

import dev.roster.server.cluster.ClientGate;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.store.Blocked;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * This member's health indicators. {@code roster.yaml} assigns them to probes, and docs/operating/cluster.md explains
 * them.
 */
public final class Readiness {

    /** Serves reads and rejects new data. It fails only the probe for writers, not the overall health. */
    static final Status READ_ONLY = new Status("READ_ONLY");

    private final ClusterView cluster;
    private final BooleanSupplier prepared;
    private final DeployedRevision deployed;
    private final WriteReadiness room;
    private final ClientGate gate;
    private final Supplier<Duration> blockedFor;

    /** @param prepared whether a member that has caught up has what it needs to serve, such as an admin and its master keys */
    public Readiness(ClusterView cluster, BooleanSupplier prepared, DeployedRevision deployed, WriteReadiness room,
            ClientGate gate, Supplier<Duration> blockedFor) {
        this.gate = gate;
        this.blockedFor = blockedFor;
        this.cluster = cluster;
        this.prepared = prepared;
        this.deployed = deployed;
        this.room = room;
    }

    /** Up once the member has caught up and is prepared, even if its data is stale now, unless it has stepped aside. */
    public Health reads() {
        ClusterState state = cluster.state();
        return health(state.caughtUp() && isAdmitted(state) && !gate.isAside());
    }

    /**
     * Up while the data is current, unless a full disk makes other members the better choice. A blocked member stays up until
     * it steps aside: if all disks hang, no write gets past it, and a load balancer would have no member left.
     */
    public Health cluster() {
        ClusterState state = cluster.state();
        boolean current = state.isReady() || (isBlocked(state) && state.caughtUp() && state.leader() != null);
        return health(current && isAdmitted(state) && !room.isLeftToOthers() && gate.isOpen());
    }

    /** Down when a restart is worth trying. It never is while no quorum works elsewhere, so not all members restart. */
    public Health engine() {
        return gate.isAside() && Blocked.WORTH_A_RESTART.isReachedBy(blockedFor.get())
                ? Health.down().build()
                : Health.up().build();
    }

    private boolean isBlocked(ClusterState state) {
        return state.isStalled() && Blocked.READ_ONLY.isReachedBy(blockedFor.get());
    }

    /** Whether the disk takes new data. */
    public Health writes() {
        return room.hasRoom() && !isBlocked(cluster.state()) ? Health.up().build() : Health.status(READ_ONLY).build();
    }

    /** Whether a rolling upgrade may continue with the next member. */
    private boolean isAdmitted(ClusterState state) {
        return prepared.getAsBoolean() && deployed.admits(state);
    }

    private static Health health(boolean up) {
        return up ? Health.up().build() : Health.outOfService().build();
    }
}
