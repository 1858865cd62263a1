package dev.roster.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.OtherVoters.Verdict;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientGateTest {

    private long nanos = Long.MAX_VALUE - 1000;
    private @Nullable String leader = "b";
    private boolean stalled;
    private @Nullable String divergence;
    private Verdict others = Verdict.QUORUM;
    private CompletableFuture<?> barrier = CompletableFuture.completedFuture("done");
    private int closed;
    private int isolated;
    private final ClientGate gate = new ClientGate(
            () -> new ClusterState("c", "a", leader, 1, 1,
                    List.of(new ClusterMember("a", null, true, true, null, null, stalled, false, divergence)), 6, true),
            () -> CompletableFuture.completedFuture(others), () -> barrier, () -> nanos);

    @BeforeEach
    void listen() {
        gate.onClose(() -> closed++);
        gate.onIsolated(() -> isolated++);
    }

    private boolean servesAfter(int seconds) {
        for (int i = 0; i < 4 * seconds; i++) {
            nanos += ClientGate.INTERVAL.toNanos();
            gate.check();
        }
        assertThat(gate.isOpen()).isEqualTo(!gate.isAside());
        return gate.isOpen();
    }

    @Test
    void stepsAsideWhileTheOthersWorkAndReturnsOnlyWhenItIsCurrent() {
        assertThat(servesAfter(1)).isTrue();
        leader = null;
        assertThat(servesAfter(2)).isTrue();
        assertThat(servesAfter(1)).isFalse();
        assertThat(servesAfter(100)).isFalse();
        assertThat(gate.catchesUpFirst()).isTrue();

        leader = "b";
        barrier = new CompletableFuture<>();
        assertThat(servesAfter(1)).isFalse();
        assertThat(gate.catchesUpFirst()).as("its barrier has begun").isFalse();
        barrier.complete(null);
        assertThat(servesAfter(1)).isTrue();
        assertThat(closed).isOne();
    }

    @Test
    void aStalledMemberHasWaitedLongEnough() {
        servesAfter(1);
        stalled = true;

        assertThat(servesAfter(1)).isFalse();
    }

    @Test
    void servesWhileThereIsNoQuorumAnywhere() {
        servesAfter(1);
        leader = null;
        others = Verdict.NO_QUORUM;

        assertThat(servesAfter(2)).isTrue();
        assertThat(gate.servesWithoutQuorum()).as("during an election").isFalse();
        assertThat(servesAfter(600)).isTrue();
        assertThat(closed + isolated).isZero();
        assertThat(gate.servesWithoutQuorum()).isTrue();
        leader = "b";
        servesAfter(1);
        assertThat(gate.servesWithoutQuorum()).isFalse();
    }

    @Test
    void servesAgainWhenTheOthersFailButNotDuringTheirElection() {
        servesAfter(1);
        leader = null;
        assertThat(servesAfter(5)).isFalse();

        others = Verdict.NO_QUORUM;

        assertThat(servesAfter(8)).isFalse();
        assertThat(servesAfter(4)).isTrue();
    }

    @Test
    void anIsolatedMemberServesButHasItsClientsTryOthersOnceAMinute() {
        servesAfter(1);
        leader = null;
        others = Verdict.UNKNOWN;

        assertThat(servesAfter(9)).isTrue();
        assertThat(isolated).isZero();
        assertThat(servesAfter(62)).isTrue();
        assertThat(isolated).isEqualTo(2);
    }

    @Test
    void aMemberThatIsStartingHasNoClientsToSendAway() {
        leader = null;

        assertThat(servesAfter(60)).isTrue();
    }

    @Test
    void aMemberThatHasDivergedNeverServes() {
        divergence = "its data differed";
        others = Verdict.NO_QUORUM;

        assertThat(servesAfter(1)).isFalse();
        assertThat(servesAfter(600)).isFalse();
    }
}
