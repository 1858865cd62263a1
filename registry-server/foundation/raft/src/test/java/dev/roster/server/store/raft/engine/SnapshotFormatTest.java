package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.snapshot.SnapshotHead;
import dev.roster.server.store.state.StateMachine;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples were written by a member, and are never changed. */
class SnapshotFormatTest {

    private static final Key KEY = Key.of("config/version/default/orders/0000000000000001");
    private static final Value DOCUMENT = Value.of("timeout: 5s\n".repeat(12));

    @TempDir
    Path directory;

    private static byte[] sample(String name) throws IOException {
        try (InputStream file = SnapshotFormatTest.class.getResourceAsStream(name + ".hex")) {
            return HexFormat.of()
                    .parseHex(new String(file.readAllBytes(), StandardCharsets.US_ASCII).replace("\n", ""));
        }
    }

    @Test
    void readsTheSampleOfVersionOne() throws IOException {
        Files.write(directory.resolve("roster-10-de6bc25b.state"), sample("snapshot-state-v1"));
        BatchMachine machine = new BatchMachine(StateMachine.empty());

        PlayedGroup.stateFiles(directory).restore(SnapshotHead.of(sample("snapshot-head-v1")).manifest(), machine);

        assertThat(machine.stateMachine().view().find(KEY).orElseThrow().value()).isEqualTo(DOCUMENT);
    }

    @Test
    void detectsAChangeOfAnyByteOfTheHead() throws IOException {
        byte[] head = sample("snapshot-head-v1");
        for (int i = 0; i < head.length; i++) {
            byte[] damaged = head.clone();
            damaged[i] ^= 1;
            assertThatThrownBy(() -> SnapshotHead.of(damaged), "byte %d", i).isInstanceOf(CorruptStateException.class);
        }
    }

    @Test
    void aStandaloneMemberGoesFromTheOldFormatToTheNewAndCanBeRecovered() throws IOException {
        LocalGroup group = new LocalGroup(directory, 1);
        File raft = directory.resolve("m1/raft").toFile();
        try (AtomixReplicator member = group.start("m1")) {
            member.propose(Txn.of(new PutKey(KEY, DOCUMENT))).join();
            member.takeSnapshot().join();
            assertThat(raft.list()).noneMatch(name -> name.endsWith(".state"));
        }
        try (AtomixReplicator member = group.start("m1")) {
            member.agreeOn(new DataVersion(6), false).join();
            member.takeSnapshot().join();
            assertThat(member.stateMachine().view().find(KEY).orElseThrow().value().external()).isNotNull();
            // The size decides when the next snapshot is due. If it read as 0, a growing state would cost quadratic time.
            assertThat(group.meters("m1").get("roster.store.snapshot.size").gauge().value())
                    .isGreaterThan(raft.listFiles((_, name) -> name.endsWith(".state"))[0].length());
        }
        try (LoneMember copy = LoneMember.ofCopy(directory.resolve("m1"), directory.resolve("copy"))) {
            assertThat(copy.replicator().stateMachine().view().find(KEY).orElseThrow().value()).isEqualTo(DOCUMENT);
        }
        assertThat(group.fatalities()).isEmpty();
    }
}
