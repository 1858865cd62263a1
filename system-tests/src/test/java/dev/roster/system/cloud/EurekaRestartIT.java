package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.system.Tools;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Netflix's client and eureka-js-client poll one member, while instances are replaced at another. */
@Isolated
@Tag("long")
class EurekaRestartIT {

    /** A member replays a shorter history at its start, and would then lack no change. */
    private static final int REVISIONS = 1100;

    private final Map<String, Integer> expected = new HashMap<>();

    @Test
    void bothClientsAreRightAtTheirFirstPollAfterARestart(@TempDir Path directory) throws IOException {
        Path node = Tools.require("node");
        assumeTrue(Files.isDirectory(Path.of("eureka-js/node_modules")),
                "SKIPPED: eureka-js-client is missing: 'bin/install-tools long' installs it");
        List<Integer> ports = new ArrayList<>();
        try (RosterCluster cluster = RosterCluster.start(3,
                member -> ports.add(ProtocolPorts.enable(member.startTimeout(Duration.ofMinutes(4))).eureka()))) {
            RosterProcess leader = cluster.awaitLeader();
            RosterProcess member = cluster.followers().getFirst();
            EurekaCalls writer = calls(cluster, ports.get(cluster.members().indexOf(leader)), Role.APPLICATION);
            EurekaCalls reader = calls(cluster, ports.get(cluster.members().indexOf(member)), Role.READER);
            IntStream.range(0, 12).forEach(i -> register(writer, "i" + i, 8000 + i));
            IntStream.range(0, REVISIONS).forEach(i -> writer.change("PUT", "apps/ORDERS/i0/metadata?n=" + i, ""));

            Process script = new ProcessBuilder(node.toString(), "eureka-js/poller.js",
                    reader.urlWithPassword() + "apps/")
                    .redirectError(directory.resolve("node.log").toFile()).start();
            try (SpringProcess java = EurekaDeltaIT.startPoller(directory, reader).awaitReady()) {
                assertRight(script, java);

                member.stop();
                replace(writer, "i9", "at-a-new-address", 8100);
                replace(writer, "i5", "at-the-same-address", 8005);
                register(writer, "i7", 8101);
                member.start().awaitReady();
                assertThat(assertRight(script, java)).isEqualTo("delta 403, all 200");

                member.kill();
                replace(writer, "i8", "after-a-crash", 8102);
                member.start().awaitReady();
                assertThat(assertRight(script, java)).isEqualTo("delta 403, all 200");
                assertRight(script, java);
            } finally {
                script.destroyForcibly();
            }
        }
    }

    /** Has both clients poll once, and returns the calls of Java's. */
    private String assertRight(Process script, SpringProcess java) throws IOException {
        script.outputWriter(UTF_8).append("orders\n").flush();
        String ports = expected.values().stream().map(String::valueOf).sorted().collect(Collectors.joining(" "));
        assertThat(script.inputReader(UTF_8).readLine()).isEqualTo("app " + ports + ", vip " + ports);

        List<String> lines = EurekaDeltaIT.poll(java);
        assertThat(lines.subList(1, lines.size())).containsExactlyInAnyOrderElementsOf(
                expected.entrySet().stream().map(one -> "ORDERS/" + one.getKey() + " UP " + one.getValue()).toList());
        return lines.getFirst();
    }

    private void replace(EurekaCalls writer, String old, String id, int port) {
        writer.change("DELETE", "apps/ORDERS/" + old, "");
        expected.remove(old);
        register(writer, id, port);
    }

    private void register(EurekaCalls writer, String id, int port) {
        writer.change("POST", "apps/ORDERS", EurekaCalls.instance("orders", id, ", 'port': {'$': " + port + "}"));
        expected.put(id, port);
    }

    private static EurekaCalls calls(RosterCluster cluster, int port, Role role) {
        String token = cluster.client().security().issueToken(new TokenRequest("eureka", role, null)).secret();
        return new EurekaCalls("http://127.0.0.1:" + port + "/eureka/", "app", token);
    }
}
