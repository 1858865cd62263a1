package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.security.AuditLog;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberChangeAuditTest {

    @Test
    void theLeaderAloneTellsEachChangeOnce() {
        List<String> told = new ArrayList<>();
        MemberChangeAudit audit = new MemberChangeAudit(
                new AuditLog(deed -> told.add(new TreeMap<>(deed.target()).toString()), _ -> {}));

        audit.look(ledBy("a", "a", "b"));
        audit.look(ledBy("b", "a", "b", "c"));
        audit.look(ledBy("a", "a", "c", "d"));
        audit.look(ledBy("a", "a", "c", "d"));

        assertThat(told).containsExactly("{after=none, before=voter, member=b}",
                "{after=voter, before=none, member=d}");
    }

    private static ClusterState ledBy(String leader, String... voters) {
        return new ClusterState(null, "a", leader, 1, 1,
                Stream.of(voters).map(id -> new ClusterMember(id, null, true, true, null, null)).toList(), 1, true);
    }
}
