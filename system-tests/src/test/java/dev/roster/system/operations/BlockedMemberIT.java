package dev.roster.system.operations;

import static dev.roster.system.operations.MemberCalls.NAMESPACE;
import static dev.roster.system.operations.MemberCalls.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members whose disk or output blocks. {@code strace} stands in for the disk: it delays syncs, and unlike a real hang, no
 * other operation. The members run without {@code sun.misc.Unsafe}, as on a later JDK.
 */
@Tag("faults")
class BlockedMemberIT {

    private static RosterCluster cluster;
    private static MemberCalls calls;

    @BeforeAll
    static void start() {
        Tools.require("strace");
        cluster = RosterCluster.start(3, member -> member.jvmOptions("--sun-misc-unsafe-memory-access=deny")
                .wrappedBy("bash", "-c", "exec \"$@\" > >(exec cat)", "bash"));
        calls = new MemberCalls(cluster);
    }

    @AfterAll
    static void stop() {
        calls.close();
        cluster.close();
    }

    @Test
    void aLeaderWhoseDiskHangsSendsItsClientsAwayUntilItIsCurrentAgain() throws IOException {
        RosterProcess leader = cluster.awaitLeader();
        RosterProcess other = cluster.followers().getFirst();
        calls.put(leader, "setting", "old");
        Stream<String> events = calls.watch(leader, "{\"services\": [{\"name\": \"orders\"}]}");
        CompletableFuture<List<String>> stream = CompletableFuture.supplyAsync(events::toList,
                task -> Thread.ofVirtual().start(task));

        Process hang = delaySyncs(leader, "600s");
        try {
            await("a write that the leader misses").atMost(PATIENCE).until(() -> {
                calls.put(other, "setting", "new " + System.nanoTime());
                return !leader.isReady();
            });

            assertThat(stream).succeedsWithin(PATIENCE);
            HttpResponse<String> read = calls.get(leader, "setting");
            assertThat(read.statusCode()).isEqualTo(503);
            assertThat(read.body()).contains("no-leader");
            assertThat(Stream.of("readers", "writers", "liveness").map(probe -> calls.probe(leader, probe)))
                    .containsExactly(503, 503, 200);
            assertThat(leader.log()).contains("its Raft thread has been blocked");
        } finally {
            hang.destroy();
            hang.onExit().join();
        }
        leader.awaitReady();
        assertThat(calls.get(leader, "setting").body()).isEqualTo(calls.get(other, "setting").body());
    }

    @Test
    void writesGoOnWhileNobodyReadsTheOutput() throws IOException {
        RosterProcess leader = cluster.awaitLeader();
        long reader = ProcessHandle.of(leader.pid()).orElseThrow().children().findAny().orElseThrow().pid();
        signal("STOP", reader);
        try {
            // Several times what fits into the pipe.
            for (int i = 0; i < 600; i++) {
                int status = calls.send(leader, "PUT", NAMESPACE + "/services/logged/instances/i" + i,
                        "{\"host\": \"127.0.0.1\", \"port\": 9, \"ttl\": \"PT1H\"}").statusCode();
                assertThat(status).isLessThan(300);
            }
            assertThat(leader.log()).doesNotContain("i599");
        } finally {
            signal("CONT", reader);
        }
        await("the queued lines").atMost(PATIENCE).until(() -> leader.log().contains("i599"));
    }

    static Process delaySyncs(RosterProcess member, String time) throws IOException {
        return new ProcessBuilder(Tools.require("strace").toString(), "-f", "-qq", "-o", "/dev/null", "-e",
                "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:delay_enter=" + time, "-p",
                Long.toString(member.pid())).inheritIO().start();
    }

    private static void signal(String name, long pid) throws IOException {
        assertThat(new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start().onExit().join().exitValue())
                .isZero();
    }
}
