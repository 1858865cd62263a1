package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.membership.Shrinking;
import dev.roster.server.store.raft.membership.Shrinking.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A single member that others join, and members that are taken out from outside. */
@Execution(ExecutionMode.CONCURRENT)
class ShrinkingTest {

    private static final Duration LONG = Duration.ofSeconds(40);

    @TempDir
    private Path directory;

    private final Map<String, AtomixReplicator> members = new TreeMap<>();
    private final List<String> progress = new CopyOnWriteArrayList<>();
    private LocalGroup group;
    private MemberPort port;

    @BeforeEach
    void startOne() throws IOException {
        group = new LocalGroup(directory, 1);
        port = MemberPort.open(null, directory);
        members.put("m1", group.start("m1"));
        put("alone");
        members.remove("m1").close();
    }

    @AfterEach
    void close() {
        members.values().forEach(AtomixReplicator::close);
        port.close();
    }

    @Test
    void newMembersWaitForTheOneWithDataThoughTheyWouldBeAMajority() {
        RaftConfig alone = joining("m1");
        startTwoMore();

        await().during(Duration.ofSeconds(2)).atMost(LONG)
                .until(() -> members.values().stream().allMatch(member -> member.cluster().isEmpty()));
        members.put("m1", group.start(alone));

        awaitVoters("m1", "m2", "m3");
        await().atMost(LONG).until(() -> has("m2", "alone") && has("m3", "alone"));
    }

    @Test
    void takesOutALeaderAndADeadOneAndLosesNothing() {
        growToThree();
        await().atMost(LONG).ignoreExceptions().until(() -> {
            members.get("m1").change(new MembershipChange.TransferLeadership("m2")).get(20, TimeUnit.SECONDS);
            return true;
        });
        put("by three");
        members.remove("m3").close();
        Shrinking shrinking = shrinking(1);

        await().atMost(LONG).until(() -> shrinking.step() instanceof Step.Done);

        // On a busy machine m2 may win an election in between, and hand over again.
        assertThat(progress).startsWith("m1 leads").filteredOn(step -> !step.equals("m1 leads"))
                .containsExactly("m3 is removed", "m2 is removed");
        members.remove("m2").close();
        put("alone again");
        assertThat(has("m1", "by three")).isTrue();
        assertThat(shrinking(1).step()).as("begun again").isInstanceOf(Step.Done.class);
    }

    @Test
    void takesNobodyOutWhileOneThatStaysIsAway() {
        growToThree();
        members.remove("m2").close();

        assertThat(shrinking(2).step())
                .isEqualTo(new Step.Waits("m2 is to stay, but does not respond or has no data. Repair it first"));

        assertThat(progress).isEmpty();
        awaitVoters("m1", "m2", "m3");
    }

    @Test
    void silenceIsNoSignThatNobodyIsThere() {
        group.enlarge("m2");

        assertThat(shrinking(1).step()).isInstanceOf(Step.Waits.class);
    }

    private void growToThree() {
        members.put("m1", group.startJoining("m1"));
        startTwoMore();
        awaitVoters("m1", "m2", "m3");
    }

    private void startTwoMore() {
        group.enlarge("m2");
        group.enlarge("m3");
        members.put("m2", group.startJoining("m2"));
        members.put("m3", group.startJoining("m3"));
    }

    private RaftConfig joining(String member) {
        RaftConfig config = group.config(member);
        return new RaftConfig(member, config.members(), config.bindAddress(), config.directory(),
                config.electionTimeout(),
                config.heartbeatInterval(), config.commandTimeout(), null, config.version(), true, false);
    }

    private Shrinking shrinking(int staying) {
        List<MemberAddress> all = group.config("m1").members();
        return new Shrinking(port, all.subList(0, staying), all.subList(staying, all.size()), progress::add);
    }

    private void awaitVoters(String... voters) {
        await().atMost(LONG).untilAsserted(() -> assertThat(members.values()).allSatisfy(member -> {
            assertThat(member.hasCaughtUp()).isTrue();
            assertThat(member.members()).filteredOn(MemberStatus::voter).extracting(MemberStatus::id)
                    .containsExactly(voters);
        }));
    }

    private void put(String key) {
        await().atMost(LONG).ignoreExceptions().until(() -> members.get("m1")
                .propose(Txn.of(new PutKey(Key.of(key), Value.of("v")))).get(10, TimeUnit.SECONDS) != null);
    }

    private boolean has(String member, String key) {
        return members.get(member).stateMachine().view().count(KeyRange.of(Key.of(key))) == 1;
    }
}
