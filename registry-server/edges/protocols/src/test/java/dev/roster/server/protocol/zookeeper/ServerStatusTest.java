package dev.roster.server.protocol.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.kv.znodes.Znodes.Census;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServerStatusTest {

    @Test
    void onlyTheLeaderCountsFollowers() {
        assertThat(status("a").mntr()).contains("zk_server_state\tleader\n", "zk_followers\t2\n",
                "zk_synced_followers\t1\n");
        assertThat(status("b").mntr()).contains("zk_server_state\tfollower\n").doesNotContain("followers");
    }

    @Test
    void hasZooKeepersOrderOfLines() {
        assertThat(status("a").srvr()).endsWith("""
                Latency min/avg/max: 2/3/4
                Received: 3
                Sent: 2
                Connections: 5
                Outstanding: 1
                Zxid: 0xff
                Mode: leader
                Node count: 7
                """);
    }

    private static ServerStatus status(String member) {
        Traffic traffic = new Traffic();
        traffic.received();
        for (long nanos : List.of(2_000_000L, 4_000_000L)) {
            traffic.received();
            traffic.sent();
            traffic.ended(nanos);
        }
        List<ClusterMember> members = Stream.of("a", "b", "down", "stalled")
                .map(id -> new ClusterMember(id, null, true, !id.equals("down"), null, null, id.equals("stalled")))
                .toList();
        return new ServerStatus(new ClusterState("cluster", member, "a", 1, 1, members, 1, true), traffic.totals(),
                new Census(7, 0, 0, 5, 0), 255);
    }
}
