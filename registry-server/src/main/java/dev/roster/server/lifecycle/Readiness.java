package dev.roster.server.lifecycle;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import java.util.function.BooleanSupplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * What this member is good for at this moment, as probes ask for it. {@code roster.yaml} says which of these answers each
 * of them gets, docs/operating/cluster.md what they mean to balancers.
 */
public final class Readiness {

    /** Reads are answered, new data is refused. As part of all health it says nothing; the probe for writers fails by it. */
    static final Status READ_ONLY = new Status("READ_ONLY");

    private final ClusterView cluster;
    private final BooleanSupplier hasAdmin;
    private final DeployedRevision deployed;
    private final WriteReadiness room;

    public Readiness(ClusterView cluster, BooleanSupplier hasAdmin, DeployedRevision deployed, WriteReadiness room) {
        this.cluster = cluster;
        this.hasAdmin = hasAdmin;
        this.deployed = deployed;
        this.room = room;
    }

    /** Up with data that may be old: it was complete once since the start, and there is somebody who can sign in. */
    public Health reads() {
        ClusterState state = cluster.state();
        return health(state.caughtUp() && isAdmitted(state));
    }

    /** Up with data that is not old, unless requests had better go to others. */
    public Health cluster() {
        ClusterState state = cluster.state();
        return health(state.isReady() && isAdmitted(state) && !room.isLeftToOthers());
    }

    /** Whether there is room for new data. */
    public Health writes() {
        return room.hasRoom() ? Health.up().build() : Health.status(READ_ONLY).build();
    }

    /** An upgrade may go on with the next member. */
    private boolean isAdmitted(ClusterState state) {
        return hasAdmin.getAsBoolean() && deployed.admits(state);
    }

    private static Health health(boolean up) {
        return up ? Health.up().build() : Health.outOfService().build();
    }
}
