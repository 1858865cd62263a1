package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.test.RosterCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Python's ZooKeeper client, with a token, on three members. */
@Isolated
@Tag("long")
class KazooIT {

    /** Debian's packages are installed for this interpreter. */
    private static final String PYTHON = "/usr/bin/python3";

    @Test
    void readsVersionAndStatusAndCommitsTransactionsThatFillARequest(@TempDir Path directory) throws Exception {
        assumeTrue(
                Files.exists(Path.of(PYTHON))
                        && new ProcessBuilder(PYTHON, "-c", "import kazoo.client").start().waitFor() == 0,
                "SKIPPED: python3-kazoo is missing: 'bin/install-tools long' installs it");
        List<Integer> ports = new ArrayList<>();
        try (RosterCluster cluster = RosterCluster.start(3,
                member -> ports.add(ProtocolPorts.enable(member.startTimeout(Duration.ofMinutes(4))).zookeeper()))) {
            String token = cluster.client().security().issueToken(new TokenRequest("kazoo", Role.APPLICATION, null))
                    .secret();
            List<String> command = new ArrayList<>(
                    List.of(PYTHON, "-u", "kazoo/probe.py", token));
            ports.forEach(port -> command.add("127.0.0.1:" + port));
            Path output = directory.resolve("kazoo.log");

            Process kazoo = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile())
                    .start();
            try {
                kazoo.waitFor(5, TimeUnit.MINUTES);
            } finally {
                kazoo.destroyForcibly();
            }

            assertThat(Files.readString(output)).contains("(3, 9, 0) leader 2", "(3, 9, 0) follower None",
                    "create 18000 children 36000 []", "delete 36000 children 36000 ['BadArgumentsError'",
                    "delete 31000 children 5000 []");
        }
    }
}
