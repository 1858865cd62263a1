package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** One bit of a value changes in the memory of a running member. */
@Tag("long")
class DivergenceAlertsIT {

    private static final String KEY = "/api/v1/namespaces/default/keys/setting";
    private static final int CHUNK_BYTES = 4 << 20;

    @Test
    @Provokes({"RosterMembersDisagree", "RosterMemberDiverged"})
    void theMemberServesUntilAMajorityAgreesAgainstIt(@TempDir Path directory, TestInfo test) throws Exception {
        Tools.require("prometheus");
        try (RosterCluster cluster = RosterCluster.start();
                Calls admin = new Calls(cluster.token());
                Prometheus prometheus = new Prometheus(directory, cluster.token(), cluster.members())) {
            prometheus.evaluate(Rules.faster());
            RosterProcess leader = cluster.awaitLeader();
            RosterProcess wrong = cluster.followers().getFirst();
            RosterProcess third = cluster.followers().getLast();
            String value = UUID.randomUUID().toString();
            assertThat(admin.send(wrong.address(), "PUT", KEY, value).statusCode()).isEqualTo(201);
            third.stop();

            flipABit(wrong, value);

            prometheus.awaitFiring("RosterMembersDisagree");
            assertThat(admin.send(wrong.address(), "GET", KEY + "?raw", "").body()).hasSameSizeAs(value)
                    .isNotEqualTo(value);
            third.start();
            prometheus.awaitFiring("RosterMemberDiverged");
            await().atMost(Prometheus.PATIENCE)
                    .until(() -> admin.send(wrong.address(), "GET", KEY + "?raw", "").statusCode() == 503);
            assertThat(admin.send(leader.address(), "GET", KEY + "?raw", "").body()).isEqualTo(value);
            prometheus.assertSawWhatIsClaimedBy(test);
        }
    }

    /** Changes each copy of a text in the anonymous memory of the process. */
    private static void flipABit(RosterProcess member, String text) throws IOException {
        Path process = Path.of("/proc", Long.toString(member.pid()));
        member.pause();
        try (RandomAccessFile memory = new RandomAccessFile(process.resolve("mem").toFile(), "rw")) {
            for (String mapping : Files.readAllLines(process.resolve("maps"))) {
                String[] fields = mapping.strip().split("[- ]+", -1);
                if (mapping.contains(" rw-p ") && mapping.strip().endsWith(" 0")) {
                    flipABit(memory, Long.parseLong(fields[0], 16), Long.parseLong(fields[1], 16), text);
                }
            }
        } finally {
            member.resume();
        }
    }

    private static void flipABit(RandomAccessFile memory, long from, long to, String text) throws IOException {
        for (long at = from; at < to; at += CHUNK_BYTES) {
            byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES + text.length(), to - at)];
            memory.seek(at);
            memory.readFully(chunk);
            String content = new String(chunk, StandardCharsets.ISO_8859_1);
            for (int found = content.indexOf(text); found >= 0; found = content.indexOf(text, found + 1)) {
                memory.seek(at + found);
                memory.write(chunk[found] ^ 1);
            }
        }
    }
}
