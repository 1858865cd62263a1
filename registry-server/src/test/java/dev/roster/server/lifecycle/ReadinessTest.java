package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClientGate;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.OtherVoters;
import dev.roster.server.cluster.Peers;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {

    @TempDir
    private Path directory;

    /** The other members by what they answer: 1 takes new data, 0 does not, null is away. */
    private final Map<String, @Nullable Integer> others = new TreeMap<>();
    private boolean room = true;
    private Duration blockedFor = Duration.ZERO;
    private long nanos;
    private @Nullable ClusterState later;
    private ClientGate gate;

    private ClusterState state(@Nullable String leader, boolean caughtUp) {
        List<ClusterMember> members = Stream.concat(Stream.of("member-1"), others.keySet().stream())
                .map(id -> new ClusterMember(id, null, true, true, null, null)).toList();
        return new ClusterState(null, "member-1", leader, 1, 7, members, 1, caughtUp);
    }

    private WriteReadiness room(ClusterState state) {
        return new WriteReadiness(new OtherVoters(new Answers(), () -> state), () -> room);
    }

    private Readiness readiness(ClusterState state, boolean admin, DataDirectory data, WriteReadiness writeRoom) {
        gate = new ClientGate(() -> later == null ? state : later, new OtherVoters(new Answers(), () -> state)::ask,
                () -> CompletableFuture.completedFuture("done"), () -> nanos);
        return new Readiness(() -> later == null ? state : later, () -> admin, new DeployedRevision(data, null),
                writeRoom, gate, () -> blockedFor);
    }

    private final class Answers implements Peers {
        @Override
        public String self() {
            return "member-1";
        }

        @Override
        public Set<String> others() {
            return others.keySet();
        }

        @Override
        public void answer(String subject, UnaryOperator<byte[]> answer) {
            throw new AssertionError("nobody asks this member");
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
            Integer answer = others.get(member);
            return answer == null
                    ? CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)))
                    : CompletableFuture.completedFuture(new byte[]{answer.byteValue()});
        }
    }

    @ParameterizedTest
    @CsvSource({"member-2, true, true, UP, UP", ", true, true, OUT_OF_SERVICE, UP",
            "member-2, false, true, OUT_OF_SERVICE, OUT_OF_SERVICE",
            "member-2, true, false, OUT_OF_SERVICE, OUT_OF_SERVICE"})
    void needsDataAnAdminAndUnlessForReadersALeader(@Nullable String leader, boolean caughtUp, boolean admin,
            String all, String readers) throws IOException {
        ClusterState state = state(leader, caughtUp);

        try (DataDirectory data = DataDirectory.open(directory)) {
            Readiness readiness = readiness(state, admin, data, room(state));

            assertThat(readiness.cluster().getStatus().getCode()).isEqualTo(all);
            assertThat(readiness.reads().getStatus().getCode()).isEqualTo(readers);
            assertThat(readiness.writes().getStatus().getCode()).isEqualTo("UP");
        }
    }

    @ParameterizedTest
    @CsvSource({"member-1, OUT_OF_SERVICE", "member-3, UP"})
    void aStalledMemberIsNotReadyButServesReadersAndCannotBeCountedOn(String stalled, String readiness)
            throws IOException {
        ClusterState state = new ClusterState(null, "member-1", "member-2", 1, 7,
                Stream.of("member-1", "member-2", "member-3")
                        .map(id -> new ClusterMember(id, null, true, true, null, null, id.equals(stalled))).toList(),
                1, true);

        try (DataDirectory data = DataDirectory.open(directory)) {
            Readiness probes = readiness(state, true, data, room(state));

            assertThat(probes.cluster().getStatus().getCode()).isEqualTo(readiness);
            assertThat(probes.reads().getStatus().getCode()).isEqualTo("UP");
            assertThat(state.canSpareAMember()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, OUT_OF_SERVICE, DOWN", "0, UP, UP"})
    void aBlockedMemberFailsItsProbesOnlyIfTheOthersWork(int answer, String ready, String live) throws IOException {
        others.put("member-2", answer);
        others.put("member-3", answer);
        ClusterState state = state("member-1", true);

        try (DataDirectory data = DataDirectory.open(directory)) {
            Readiness probes = readiness(state, true, data, room(state));
            gate.check();
            later = new ClusterState(null, "member-1", "member-1", 1, 7,
                    List.of(new ClusterMember("member-1", null, true, true, null, null, true)), 1, true);
            blockedFor = Duration.ofSeconds(10);
            nanos += Duration.ofSeconds(1).toNanos();
            gate.check();
            gate.check();

            assertThat(probes.cluster().getStatus().getCode()).isEqualTo(ready);
            assertThat(probes.reads().getStatus().getCode()).isEqualTo(ready);
            assertThat(probes.writes().getStatus()).isEqualTo(Readiness.READ_ONLY);
            assertThat(probes.engine().getStatus().getCode()).isEqualTo("UP");
            blockedFor = Duration.ofMinutes(1);
            assertThat(probes.engine().getStatus().getCode()).isEqualTo(live);
        }
    }

    @Test
    void aMemberWithoutRoomLeavesRequestsToAMajorityThatHasSome() throws IOException {
        others.put("member-2", 1);
        others.put("member-3", 1);
        ClusterState state = state("member-2", true);
        WriteReadiness writeRoom = room(state);

        try (DataDirectory data = DataDirectory.open(directory)) {
            Readiness readiness = readiness(state, true, data, writeRoom);
            room = false;
            writeRoom.look();
            assertThat(readiness.cluster().getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
            assertThat(readiness.writes().getStatus()).isEqualTo(Readiness.READ_ONLY);
            assertThat(readiness.reads().getStatus().getCode()).isEqualTo("UP");

            room = true;
            assertThat(readiness.cluster().getStatus().getCode()).as("at once").isEqualTo("UP");
        }
    }

    @Test
    void staysWhenTheOthersAreAsFullOrAway() {
        room = false;
        WriteReadiness alone = room(state("member-1", true));
        alone.look();
        assertThat(alone.isLeftToOthers()).isFalse();

        others.put("member-2", 1);
        others.put("member-3", 0);
        WriteReadiness three = room(state("member-2", true));
        three.look();
        assertThat(three.isLeftToOthers()).isFalse();

        others.put("member-3", null);
        three.look();
        assertThat(three.isLeftToOthers()).isFalse();

        others.put("member-3", 1);
        three.look();
        assertThat(three.isLeftToOthers()).isTrue();
    }
}
