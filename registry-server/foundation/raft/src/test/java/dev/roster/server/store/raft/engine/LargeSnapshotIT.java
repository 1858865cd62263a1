package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.BackupReader;
import dev.roster.server.store.BackupWriter;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ImageFile;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.state.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A state of more than 2 GiB, with real members, files and TCP in one JVM. It needs 3 GB of heap and 8 GB of disk. */
@Tag("long")
@Isolated
@Timeout(1800)
class LargeSnapshotIT {

    private static final int DOCUMENTS = 2_100;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private long stepBegan = System.nanoTime();

    @Test
    void goesThroughSnapshotRestartCatchUpAndBackup() throws IOException {
        LocalGroup group = new LocalGroup(directory, 1);
        group.limitState(3L << 30);
        fill(group);
        group.enlarge("m2");
        try (AtomixReplicator first = group.start("m1")) {
            await().atMost(PATIENCE).until(first::hasCaughtUp);
            report("restart");
            assertHasAll(first);
            first.change(new MembershipChange.AddLearner("m2")).join();
            try (AtomixReplicator second = group.start("m2")) {
                Key key = Key.of("written meanwhile");
                await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> {
                    first.propose(Txn.of(new PutKey(key, Value.of(new byte[10_000])))).join();
                    return second.hasCaughtUp() && second.stateMachine().view().find(key).isPresent();
                });
                report("catch-up under writes");
                assertHasAll(second);
                backUp(second.stateMachine());
            }
        }
        assertThat(group.fatalities()).isEmpty();
    }

    private void fill(LocalGroup group) {
        try (AtomixReplicator member = group.start("m1")) {
            member.agreeOn(DataVersion.NEWEST, false).join();
            for (int i = 0; i < DOCUMENTS; i++) {
                member.propose(Txn.of(new PutKey(key(i), document(key(i))))).join();
            }
            long snapshots = group.meters("m1").timer("roster.store.snapshot").count();
            report("filling, with " + snapshots + " snapshots");
            assertThat(snapshots).as("at most one for each doubling from 64 MiB").isBetween(1L, 6L);
            member.takeSnapshot().join();
            report("snapshot");
            assertThat(group.meters("m1").get("roster.store.snapshot.size").gauge().value()).isGreaterThan(2L << 30);
        }
    }

    private void backUp(StateMachine state) throws IOException {
        Path file = directory.resolve("backup");
        ReadView view = state.view();
        try (DataOutputStream output = new DataOutputStream(Files.newOutputStream(file))) {
            BackupWriter.write(output, new BackupReader.BackupHeader("m2", view.revision(), Instant.EPOCH),
                    state.dataVersion(), view, List.of(), Key.of("written"));
        }
        report("backup");
        List<Boolean> intact = new ArrayList<>();
        try (DataInputStream input = new DataInputStream(Files.newInputStream(file))) {
            BackupReader.read(input, read -> intact.add(read.value().equals(document(read.key()))));
        }
        assertThat(intact).hasSize(DOCUMENTS).containsOnly(true);
    }

    private void assertHasAll(AtomixReplicator member) {
        for (int i = 0; i < DOCUMENTS; i++) {
            Value value = member.stateMachine().view().find(key(i)).orElseThrow().value();
            assertThat(value).isEqualTo(document(key(i)));
            assertThat(value.external()).as("the copy outside the heap").isNotNull();
        }
        report("reading all");
    }

    private static Key key(int number) {
        return Key.of(ImageFile.COLD_PREFIX.utf8() + number);
    }

    private static Value document(Key key) {
        return Value.of(key.utf8().repeat((1 << 20) / key.size()));
    }

    private void report(String step) {
        System.out.println(step + ": " + (System.nanoTime() - stepBegan) / 1_000_000 + " ms");
        stepBegan = System.nanoTime();
    }
}
