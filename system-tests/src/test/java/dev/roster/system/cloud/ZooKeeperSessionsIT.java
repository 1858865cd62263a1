package dev.roster.system.cloud;

import dev.roster.system.zookeeper.HeldSessions;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;

/** ZooKeeper's sessions over as many killed leaders as {@code -Droster.zookeeper.kills} says. */
@Isolated
@EnabledIfSystemProperty(named = "roster.zookeeper.kills", matches = "[1-9][0-9]*")
@Tag("long")
class ZooKeeperSessionsIT {

    @Test
    void sessionsOutliveLeaders() throws Exception {
        List<Integer> ports = new ArrayList<>();
        try (RosterCluster cluster = RosterCluster.start(3,
                member -> ports.add(ProtocolPorts.enable(member.startTimeout(Duration.ofMinutes(4))).zookeeper()));
                HeldSessions sessions = new HeldSessions(cluster, ports)) {
            for (int left = Integer.getInteger("roster.zookeeper.kills"); left > 0; left--) {
                RosterProcess leader = cluster.awaitLeader();
                leader.kill();
                cluster.awaitLeader();
                if (left > 1) {
                    leader.start().awaitReady();
                }
            }
            sessions.assertSurvived();
        }
    }
}
