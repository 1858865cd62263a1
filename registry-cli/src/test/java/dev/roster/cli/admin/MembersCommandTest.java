package dev.roster.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.cluster.ClusterStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class MembersCommandTest {
    @Test
    void saysWhenThereIsNoLeader() throws IOException {
        assertThat(table(null)).contains("There is no leader", "recovery.md");
        assertThat(table("a")).doesNotContain("There is no leader");
    }

    private static String table(@Nullable String leader) throws IOException {
        ClusterStatus status = new ClusterStatus("id", "a", leader, 1, 7,
                List.of(new ClusterStatus.Member("a", "127.0.0.1:7401", true, true)), null, null, null, null);
        return MembersCommand.table(new ByteArrayInputStream(JsonMapper.shared().writeValueAsBytes(status)));
    }
}
