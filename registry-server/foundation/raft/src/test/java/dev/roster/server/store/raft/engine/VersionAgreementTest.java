package dev.roster.server.store.raft.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MemberVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Members of a later version that has a new form of a value, beside members of today's, which can't read it. */
@Execution(ExecutionMode.CONCURRENT)
class VersionAgreementTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final DataVersion LATER = new DataVersion(2);

    @TempDir
    Path directory;

    private final Map<String, AtomixReplicator> members = new HashMap<>();

    @AfterEach
    void closeMembers() {
        members.values().forEach(AtomixReplicator::close);
    }

    @Test
    void newFormsAreWrittenOnceEveryMemberKnowsThemAndSomebodyNeedsThem() throws Exception {
        LocalGroup group = new LocalGroup(directory, 3);
        start(group, "m1", LATER);
        start(group, "m2", LATER);
        start(group, "m3", DataVersion.FIRST);

        awaitAnswers("m1", "[2, 2, 1]");
        awaitAnswers("m2", "[2, 2, 1]");
        assertThat(refusal("m1")).isEqualTo("data version 2 is not known to m3");

        stop("m3");
        start(group, "m3", LATER);
        awaitAnswers("m1", "[2, 2, 2]");
        assertThat(members.get("m1").stateMachine().dataVersion())
                .as("as long as nobody needs a later one, older programs can go on with the data")
                .isEqualTo(DataVersion.FIRST);
        members.get("m2").agreeOn(LATER, false).get(30, TimeUnit.SECONDS);
        for (String member : List.of("m1", "m2", "m3")) {
            await(member + " knows that all agree").atMost(PATIENCE)
                    .until(() -> members.get(member).stateMachine().dataVersion().equals(LATER));
            assertThat(written(member)).isEqualTo("new form");
            assertThat(group.meters(member).get("roster.store.data.version").gauge().value()).isEqualTo(2);
        }

        stop("m3");
        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> start(group, "m3", DataVersion.FIRST)).withMessageContaining("another version");
        start(group, "m3", LATER);
        members.get("m3").readBarrier().get(30, TimeUnit.SECONDS);
        assertThat(written("m3")).as("its data is as it was").isEqualTo("new form");
        assertThat(group.fatalities()).isEmpty();

        stop("m3");
        wipe("m3");
        start(group, "m3", DataVersion.FIRST);
        await("one that was told nothing before stops").atMost(PATIENCE).until(() -> !group.fatalities().isEmpty());
        assertThat(group.fatalities().getFirst()).startsWith(
                "m3: The members have agreed on data version 2, and this program knows 1 at most. Nothing was changed:");
    }

    @Test
    void aMemberThatIsAwayIsLeftOutAndStopsIfItReturnsAsItWas() throws Exception {
        LocalGroup group = new LocalGroup(directory, 3);
        start(group, "m1", LATER);
        start(group, "m2", LATER);
        start(group, "m3", DataVersion.FIRST);
        awaitAnswers("m1", "[2, 2, 1]");
        stop("m3");

        await().atMost(PATIENCE).ignoreExceptions()
                .untilAsserted(() -> members.get("m1").readBarrier().get(30, TimeUnit.SECONDS));
        assertThat(members.get("m1").agreeOn(LATER, false)).as("unless all must respond").failsWithin(PATIENCE);
        await().atMost(PATIENCE).ignoreExceptions()
                .untilAsserted(() -> members.get("m1").agreeOn(LATER, true).get(30, TimeUnit.SECONDS));

        start(group, "m3", DataVersion.FIRST);
        await().atMost(PATIENCE).until(() -> !group.fatalities().isEmpty());
        assertThat(group.fatalities().getFirst()).startsWith("m3: The members have agreed on data version 2");
    }

    @Test
    void saysMoreThanOlderProgramsAskFor() {
        MemberVersion version = new MemberVersion("1.2.3", LATER);

        assertThat(MemberVersion.of(version.toBytes())).isEqualTo(version);
        assertThat(MemberVersion.of(MemberVersion.UNNAMED.toBytes())).isEqualTo(MemberVersion.UNNAMED);
        assertThat(MemberVersion.of("2\n1.2.3\none-way\nnamed-calls\nwhat is to come\n".getBytes(UTF_8)))
                .isEqualTo(version);
    }

    private void start(LocalGroup group, String member, DataVersion knows) {
        members.put(member, group.start(member, knows));
    }

    private void stop(String member) {
        members.remove(member).close();
    }

    private void wipe(String member) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(member))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Waits until a member has been told, or not, what each member knows. */
    private void awaitAnswers(String member, String expected) {
        await(member + " was told " + expected).atMost(PATIENCE).until(() -> members.get(member).members().stream()
                .map(MemberStatus::version).map(version -> version == null ? null : version.knows()).toList().toString()
                .equals(expected));
    }

    private String refusal(String member) throws Exception {
        assertThat(written(member)).isEqualTo("old form");
        return assertThatExceptionOfType(ExecutionException.class)
                .isThrownBy(() -> members.get(member).agreeOn(LATER, false).get(30, TimeUnit.SECONDS)).actual()
                .getCause()
                .getMessage();
    }

    /** Writes as a feature with two forms of a value does, and returns which it took. */
    private String written(String member) throws Exception {
        AtomixReplicator replicator = members.get(member);
        String form = replicator.stateMachine().dataVersion().isAfter(DataVersion.FIRST) ? "new form" : "old form";
        replicator.propose(Txn.of(new PutKey(Key.of("record"), Value.of(form)))).get(30, TimeUnit.SECONDS);
        return replicator.stateMachine().view().find(Key.of("record")).orElseThrow().value().utf8();
    }
}
