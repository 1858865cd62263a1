package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.client.RosterClient;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The data directories of a voter {@code a} and a read replica {@code r}, both killed at data version 6, open for ever. Their
 * logs and member lists have the replica's member type. The file stays as it is; a later version gets its own.
 */
@Tag("compat")
class StoredReplicaIT {

    @Test
    void bothMembersKeepTheirRolesAndData(@TempDir Path directory) throws IOException {
        Path data = ReleasedData.unpack("replica-data-version-6.zip", directory);
        try (RosterProcess voter = member(data, "a");
                RosterProcess replica = member(data, "r");
                RosterClient atVoter = client(voter);
                RosterClient atReplica = client(replica)) {
            String voters = "roster.cluster.members=a=127.0.0.1:" + voter.clusterPort();
            voter.start(voters, "roster.cluster.joins-by-itself=true").awaitReady();
            // Before the replica runs, which would add itself again.
            assertThat(atVoter.cluster().status().members())
                    .map(one -> one.id() + " voter=" + one.voter() + " replica=" + one.replica())
                    .containsExactly("a voter=true replica=false", "r voter=false replica=true");

            replica.start(voters + ",r=127.0.0.1:" + replica.clusterPort(), "roster.cluster.replica=true").awaitReady();
            assertThat(atReplica.configs().find("orders").orElseThrow().content()).isEqualTo("greeting=hello");
        }
    }

    private static RosterProcess member(Path data, String name) {
        return RosterProcess.builder().dataDirectory(data.resolve(name)).property("roster.cluster.member", name)
                .property("roster.security.enabled", "false").build();
    }

    private static RosterClient client(RosterProcess member) {
        return RosterClient.builder().address(member.address().toString()).requestTimeout(Duration.ofSeconds(30))
                .build();
    }
}
