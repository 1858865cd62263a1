package dev.roster.server.lifecycle;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import java.util.function.BooleanSupplier;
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
    private final BooleanSupplier servesStreams;

    /** @param prepared whether a member that has caught up has what it needs to serve, such as an admin and its master keys */
    public Readiness(ClusterView cluster, BooleanSupplier prepared, DeployedRevision deployed, WriteReadiness room,
            BooleanSupplier servesStreams) {
        this.servesStreams = servesStreams;
        this.cluster = cluster;
        this.prepared = prepared;
        this.deployed = deployed;
        this.room = room;
    }

    /** Up once the member has caught up and is prepared, even if its data is stale now. */
    public Health reads() {
        ClusterState state = cluster.state();
        return health(state.caughtUp() && isAdmitted(state));
    }

    /** Up while the data is current, unless a full disk makes other members the better choice. */
    public Health cluster() {
        ClusterState state = cluster.state();
        return health(state.isReady() && isAdmitted(state) && !room.isLeftToOthers() && servesStreams.getAsBoolean());
    }

    /** Whether there is room for new data. */
    public Health writes() {
        return room.hasRoom() ? Health.up().build() : Health.status(READ_ONLY).build();
    }

    /** Whether a rolling upgrade may continue with the next member. */
    private boolean isAdmitted(ClusterState state) {
        return prepared.getAsBoolean() && deployed.admits(state);
    }

    private static Health health(boolean up) {
        return up ? Health.up().build() : Health.outOfService().build();
    }
}
