package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.engine.LoneMember;
import dev.roster.server.store.state.ReplicatedStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new cluster from the data of a stopped member, and backups of such data: what is said, changed and refused. */
class ForceNewClusterCommandTest {
    private static final String CONFIRMATION = "--confirm=lose-what-only-others-had";

    @TempDir
    private Path folder;
    private Path data;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeEach
    void aMemberHasRun() throws IOException {
        data = folder.resolve("data");
        LoneMember.Origin origin = new LoneMember.Origin(List.of(), "a", List.of("a"), Optional.empty(), false);
        try (LoneMember member = LoneMember.begin(data, origin)) {
            ReplicatedStore store = new ReplicatedStore(member.replicator(), Runnable::run);
            Outcome.await(store.commit(Txn.of(new PutKey(Key.of("k"), Value.of("1")))));
            Outcome.await(store.commit(Txn.of(new PutKey(Key.of("k"), Value.of("2")))));
        }
    }

    private int run(String... arguments) {
        said.reset();
        PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        return new OperatorCommand(stream, stream).run(arguments);
    }

    private int force(String... further) {
        return run(Stream.concat(Stream.of("force-new-cluster", "--roster.data-dir=" + data), Stream.of(further))
                .toArray(String[]::new));
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private void assertIsAsItWas() throws IOException {
        assertThat(files()).containsExactly("member", "raft", "roster.lock");
    }

    private LoneMember read() throws IOException {
        return LoneMember.ofCopy(data, folder.resolve("copy"));
    }

    @Test
    void saysWhatThereIsAndChangesNothingUntilItIsConfirmed() throws IOException {
        assertThat(force()).isEqualTo(1);
        assertThat(said()).contains("has the data of a, of a cluster of [a]: 2 keys at revision 2.",
                "It last heard of a change of the log at ", "Whatever the others acknowledged without a is lost",
                "Nothing was changed.", CONFIRMATION);
        assertIsAsItWas();

        assertThat(force("--confirm=yes")).isEqualTo(1);
        assertThat(said()).contains("Nothing was changed.", CONFIRMATION);
        assertIsAsItWas();
    }

    @Test
    void beginsAnotherClusterWithAllThatThereWas() throws IOException {
        assertThat(force(CONFIRMATION)).as(said()).isZero();

        assertThat(said()).contains("its only member", "bin/roster members add NAME", "raft-before-new-cluster");
        assertThat(files()).containsExactly("member", "raft", "raft-before-new-cluster", "roster.lock");
        try (LoneMember member = read()) {
            ReadView view = member.replicator().stateMachine().view();
            assertThat(view.find(Key.of("k")).orElseThrow().value()).isEqualTo(Value.of("2"));
            assertThat(view.find(Key.of("k")).orElseThrow().version()).isEqualTo(2);
            assertThat(view.revision().value()).as("no revision comes again").isGreaterThan(1_000_000);
            assertThat(member.origin().clusters()).as("the one before, and this one").hasSize(2)
                    .doesNotHaveDuplicates();
        }
        assertThat(force(CONFIRMATION)).isEqualTo(1);
        assertThat(said()).contains("from an earlier time already. Nothing was changed. Move it away first.");
    }

    @Test
    void doesTheRestWhenItWasEndedBeforeItsLastStep() throws IOException {
        assertThat(force(CONFIRMATION)).as(said()).isZero();
        Files.createDirectory(data.resolve("new-cluster"));
        Files.move(data.resolve("raft"), data.resolve("new-cluster/raft"));
        try (DataDirectory opened = DataDirectory.open(data)) {
            assertThatExceptionOfType(StartRefusedException.class)
                    .isThrownBy(() -> ForceNewClusterCommand.refuseUnfinished(opened))
                    .withMessageContaining("was interrupted");
        }

        assertThat(force()).as(said()).isZero();

        assertThat(said()).contains("The interrupted run is complete.");
        assertThat(files()).containsExactly("member", "raft", "raft-before-new-cluster", "roster.lock");
        try (DataDirectory opened = DataDirectory.open(data)) {
            ForceNewClusterCommand.refuseUnfinished(opened);
        }
    }

    @Test
    void refusesDamagedDataAndLeavesItAsItIs() throws IOException {
        Path log = data.resolve("raft/roster-1.log");
        byte[] bytes = Files.readAllBytes(log);
        bytes[100] ^= 1;
        Files.write(log, bytes);

        assertThat(force(CONFIRMATION)).isEqualTo(1);

        assertThat(said()).contains("The data of this member can't be used", "is damaged",
                "Try another member, or restore a backup.");
        assertIsAsItWas();
        assertThat(log).hasBinaryContent(bytes);
    }

    @Test
    void refusesADirectoryWithoutData() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));

        assertThat(run("force-new-cluster", "--roster.data-dir=" + empty, CONFIRMATION)).isEqualTo(1);
        assertThat(said()).contains("has no data of a member");
        assertThat(run("force-new-cluster", "--roster.data-dir=" + folder.resolve("none"), CONFIRMATION)).isEqualTo(1);
        assertThat(said()).contains("There is no directory");
        assertThat(run("force-new-cluster", "now")).isEqualTo(2);
    }

    @Test
    void backsUpWhatAStoppedMemberHas() throws IOException {
        Path file = folder.resolve("one.backup");

        assertThat(run("backup", file.toString(), "--roster.data-dir=" + data)).as(said()).isZero();
        assertThat(said()).contains("revision 2 of a, 2 keys");
        assertIsAsItWas();

        assertThat(run("backup", folder.resolve("other").toString(), "--roster.data-dir=" + data, "--url=http://x"))
                .isEqualTo(1);
        assertThat(said()).contains("Give one of them");
        assertThat(folder.resolve("other")).doesNotExist();
    }
}
