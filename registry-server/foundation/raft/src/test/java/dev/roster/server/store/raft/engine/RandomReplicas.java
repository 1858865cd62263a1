package dev.roster.server.store.raft.engine;

import dev.roster.server.store.raft.MembershipChange;
import java.util.List;
import java.util.Random;

/**
 * Scales the read replicas of a {@link SimulatedCluster} up and down, takes their disks, drops them while they run, and
 * tries to promote them. While they run, they get the same faults and clients as the other members.
 */
final class RandomReplicas {

    private final SimulatedCluster cluster;
    private final Random random;
    private final List<String> names;

    RandomReplicas(SimulatedCluster cluster, int count) {
        this.cluster = cluster;
        this.random = cluster.loop.random();
        this.names = SimulatedCluster.REPLICAS.subList(0, count);
        if (count > 0) {
            cluster.agreeOnNewestVersion();
        }
    }

    void next() {
        for (String name : names) {
            if (cluster.isRunning(name)) {
                switch (random.nextInt(24)) {
                    case 0 -> cluster.stop(name);
                    case 1 -> cluster.kill(name);
                    case 2 -> ask(new MembershipChange.RemoveReplica(name));
                    case 3 -> ask(new MembershipChange.Promote(name));
                    case 4 -> ask(new MembershipChange.TransferLeadership(name));
                    default -> {
                    }
                }
            } else if (random.nextBoolean()) {
                if (random.nextBoolean()) {
                    cluster.erase(name);
                }
                cluster.start(name);
            }
        }
    }

    private void ask(MembershipChange change) {
        cluster.currentLeader().ifPresent(leader -> cluster.member(leader).replicator().change(change)
                .whenComplete((_, error) -> cluster.loop.trace(change + ": " + (error == null ? "done" : error))));
    }

    void startAll() {
        names.stream().filter(name -> !cluster.isRunning(name)).forEach(cluster::start);
    }
}
