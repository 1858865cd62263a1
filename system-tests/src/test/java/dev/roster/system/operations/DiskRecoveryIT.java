package dev.roster.system.operations;

import static dev.roster.system.operations.MemberCalls.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.MemberFaults;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Slow disks, and volumes that are restored from older copies. A copy of a paused member stands in for a volume snapshot. */
@Tag("long")
class DiskRecoveryIT {

    @TempDir
    private Path directory;

    @Test
    void disksThatSyncInHalfASecondElectALeader() throws Exception {
        try (RosterCluster cluster = RosterCluster.start(); MemberCalls calls = new MemberCalls(cluster)) {
            RosterProcess leader = cluster.awaitLeader();
            List<RosterProcess> followers = cluster.followers();
            List<AutoCloseable> brakes = new ArrayList<>();
            try {
                for (RosterProcess follower : followers) {
                    brakes.add(MemberFaults.delaySyncs(follower, "500ms"));
                }
                for (int i = 0; i < 5; i++) {
                    calls.put(leader, "setting", "before");
                }
                leader.kill();

                calls.put(followers.getFirst(), "setting", "after");

                assertThat(calls.get(followers.getFirst(), "setting").body()).isEqualTo("after");
            } finally {
                for (AutoCloseable brake : brakes) {
                    brake.close();
                }
            }
        }
    }

    /** Follows "A member has diverged" and "Restore from volume snapshots" in the manual. */
    @Test
    void theWritesThatOnlyOneMemberHasAreSavedAndCanBeRestored() throws IOException {
        try (RosterCluster cluster = RosterCluster.start(); MemberCalls calls = new MemberCalls(cluster)) {
            RosterProcess newest = cluster.awaitLeader();
            RosterProcess restored = cluster.followers().getFirst();
            RosterProcess away = cluster.followers().getLast();
            calls.put(restored, "setting", "monday");
            await().atMost(PATIENCE).until(() -> calls.get(away, "setting").body().equals("monday"));
            restored.pause();
            FileSystemUtils.copyRecursively(restored.dataDirectory(), directory.resolve("copy"));
            restored.resume();
            away.kill();
            calls.put(newest, "setting", "tuesday");
            // A member notes once a second what is committed.
            await().pollDelay(Duration.ofSeconds(3)).until(newest::isReady);
            newest.kill();
            restored.kill();
            FileSystemUtils.deleteRecursively(restored.dataDirectory());
            FileSystemUtils.copyRecursively(directory.resolve("copy"), restored.dataDirectory());
            Stream.of(restored, away).map(RosterProcess::start).toList().forEach(RosterProcess::awaitReady);
            calls.put(away, "later", "1");

            newest.start();

            String name = cluster.id(newest);
            await("the verdict").atMost(PATIENCE).failFast("it was ready", newest::isReady)
                    .until(() -> calls.send(away, "GET", "/api/v1/cluster", "").body().contains("\"divergence\""));
            assertThat(calls.get(away, "setting").body()).isEqualTo("monday");
            // The others may have the verdict before its HTTP port is open.
            await("its liveness").atMost(PATIENCE).ignoreExceptionsInstanceOf(CompletionException.class)
                    .until(() -> calls.probe(newest, "liveness") == 200);
            String[] admin = {"--url=" + away.address(),
                    "--token-file=" + Files.writeString(directory.resolve("token"), cluster.token())};
            assertThat(run(admin, "doctor").output()).contains(name + " has diverged", "members rebuild " + name);
            assertThat(run(new String[]{"--roster.data-dir=" + newest.dataDirectory()}, "doctor",
                    "--roster.cluster.member=" + name).output()).contains("it has diverged");
            assertThat(run(admin, "members").output()).contains("diverged: the leader");

            assertThat(run(admin, "members", "rebuild", name).exitCode()).isZero();
            await("its exit").atMost(PATIENCE).until(() -> !newest.isRunning());
            newest.start().awaitReady();

            assertThat(calls.get(newest, "setting").body()).isEqualTo("monday");
            await("the end of the report").atMost(PATIENCE)
                    .until(() -> !calls.send(away, "GET", "/api/v1/cluster", "").body().contains("\"divergence\""));
            HttpResponse<String> restore = calls.restore(away, savedBy(newest));
            assertThat(restore.statusCode()).as(restore.body()).isEqualTo(200);
            for (RosterProcess member : cluster.members()) {
                await().atMost(PATIENCE).until(() -> calls.get(member, "setting").body().equals("tuesday"));
            }
        }
    }

    private ServerCommand run(String[] connection, String... command) {
        return ServerCommand.run(directory, PATIENCE,
                Stream.concat(Stream.of(command), Stream.of(connection)).toArray(String[]::new));
    }

    private static Path savedBy(RosterProcess member) throws IOException {
        try (Stream<Path> files = Files.list(member.dataDirectory())) {
            return files.filter(file -> file.getFileName().toString().startsWith("diverged-")).findAny().orElseThrow()
                    .resolve("state.backup");
        }
    }
}
