package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.client.ApiCall;
import dev.roster.system.cloud.ServedRepository;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An upgrade from the last release with a namespace that follows Git, and going back after it was finalized. */
@Tag("long")
class WayBackIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String GIT = "/namespaces/shop/git";
    private static final String ORDERS = "/namespaces/shop/configs/orders";

    @TempDir
    Path directory;
    private final Path released = ReleasedServer.last().jar();
    private final List<RosterProcessBuilder> settings = new ArrayList<>();

    @Test
    void keepsWhatTheReleaseStoredAndLeavesItABackupThatItRestores() throws Exception {
        try (ServedRepository repository = new ServedRepository(directory.resolve("git"));
                RosterCluster cluster = RosterCluster.start(3, member -> settings.add(member.serverJar(released)
                        .property("roster.git.allowed-urls", repository.url())
                        .property("roster.git.allowed-addresses", "127.0.0.1")
                        .property("roster.cluster.finalize-after", "1h")))) {
            RosterProcess first = cluster.members().getFirst();
            String token = cluster.token();
            repository.commit(Map.of("orders.properties", "a=1", "left-out.properties", "b=1"));
            ApiCall follow = ApiCall.put(GIT)
                    .body(Map.of("url", repository.url(), "pollInterval", "PT5S", "searchPaths",
                            List.of("**"), "exclude", List.of("left-out.*"), "allOrNothing", true, "tagsAndCommits",
                            true));
            cluster.client().api().tell(follow);
            awaitContent(first, token, "a=1");
            JsonNode source = source(first, token);

            for (int i = 0; i < settings.size(); i++) {
                cluster.members().get(i).stop();
                settings.get(i).ownServerJar();
                cluster.members().get(i).restart();
                assertThat(source(first, token)).isEqualTo(source);
            }
            assertThatThrownBy(() -> cluster.client().api().tell(ApiCall.put("/namespaces/other/git")
                    .body(Map.of("url", repository.url())))).hasMessageContaining("upgrade-in-progress");
            repository.commit(Map.of("orders.properties", "a=2"));
            await().atMost(PATIENCE).untilAsserted(
                    () -> assertThat(StoredState.ask(first.address(), token, GIT).toString())
                            .contains("waits until the cluster's upgrade is finalized"));
            assertThat(rollbackHook(released, cluster).exitCode()).as("before the upgrade is finalized").isZero();

            String[] finalize = {"cluster", "finalize", "--url=" + first.address(),
                    "--token-file=" + Files.writeString(directory.resolve("token"), token)};
            assertThat(ServerCommand.run(directory, PATIENCE, finalize).output()).contains("The upgrade is finalized");
            awaitContent(first, token, "a=2");
            assertThat(source(first, token)).isEqualTo(source);

            ServerCommand refused = rollbackHook(released, cluster);
            assertThat(refused.exitCode()).isNotZero();
            assertThat(refused.output()).contains("This rollback is refused", "before-upgrade.backup");
            assertThat(rollbackHook(Path.of(ServerCommand.jar()), cluster).exitCode()).as("today's job").isZero();
            assertThat(cluster.client().cluster().status().members()).hasSize(3);

            Path backup = Files.copy(first.dataDirectory().resolve("before-upgrade.backup"),
                    directory.resolve("backup"));
            cluster.members().forEach(RosterProcess::stop);
            settings.forEach(member -> member.serverJar(released));
            first.start();
            await("it ends").atMost(PATIENCE).until(() -> !first.isRunning());
            assertThat(first.logTail()).contains("was written by another version");

            for (RosterProcess member : cluster.members()) {
                Files.move(member.dataDirectory(), directory.resolve("aside-" + cluster.id(member)));
                ServerCommand restore = ServerCommand.run(released, directory, PATIENCE, "restore", backup.toString(),
                        "--roster.data-dir=" + member.dataDirectory());
                assertThat(restore.exitCode()).as(restore.output()).isZero();
            }
            cluster.members().forEach(RosterProcess::start);
            cluster.members().forEach(RosterProcess::awaitReady);
            awaitContent(first, token, "a=1");
            assertThat(source(first, token)).isEqualTo(source);
        }
    }

    /** Runs what the chart's job runs before a {@code helm rollback} to three members. */
    private ServerCommand rollbackHook(Path jar, RosterCluster cluster) throws IOException {
        String members = cluster.members().stream()
                .map(member -> cluster.id(member) + "=127.0.0.1:" + member.clusterPort())
                .collect(Collectors.joining(","));
        try (Socket unused = new Socket()) {
            // Bound and not listening, so that no other test's server gets this port.
            unused.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return ServerCommand.run(jar, directory, PATIENCE, "shrink", "--keep=" + members,
                    "--remove=m4=127.0.0.1:" + unused.getLocalPort(), "--if-running=true", "--wait=5");
        }
    }

    private static JsonNode source(RosterProcess member, String token) throws IOException, InterruptedException {
        return ((ObjectNode) StoredState.ask(member.address(), token, GIT)).retain("url", "branch", "searchPaths",
                "pollInterval", "edits", "number", "include", "exclude", "allOrNothing", "tagsAndCommits", "files");
    }

    private static void awaitContent(RosterProcess member, String token, String content) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(
                () -> assertThat(StoredState.ask(member.address(), token, ORDERS).path("content").asString(""))
                        .isEqualTo(content));
    }
}
