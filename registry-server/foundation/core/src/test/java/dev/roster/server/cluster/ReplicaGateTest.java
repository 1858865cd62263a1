package dev.roster.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ReplicaGateTest {

    private long nanos;
    private String leader = "a";
    private boolean votersReachable = true;
    private Supplier<CompletableFuture<?>> barrier = () -> CompletableFuture.completedFuture("done");
    private final ReplicaGate gate = new ReplicaGate(() -> new ClusterState("c", "r", leader, 1, 1,
            List.of(new ClusterMember("a", null, true, votersReachable, null, null),
                    new ClusterMember("r", null, false, true, null, null, false, true)),
            6, true), () -> barrier.get(), () -> nanos);

    @Test
    void opensOnlyAfterABarrierThatBeganAfterItsLastPromise() {
        barrier = () -> {
            assertThat(gate.catchesUpFirst()).isFalse();
            assertThat(gate.isOpen()).isFalse();
            return CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)));
        };
        gate.check();

        assertThat(gate.isOpen()).isFalse();
        assertThat(gate.catchesUpFirst()).isTrue();
    }

    @Test
    void staysOpenDuringAnElectionButNotForever() {
        gate.check();
        leader = null;
        nanos += ReplicaGate.MAX_STALENESS.toNanos() - 1;
        gate.check();
        assertThat(gate.isOpen()).isTrue();

        nanos++;
        gate.check();
        assertThat(gate.isOpen()).isFalse();
    }

    @Test
    void endsStreamsOnceWhenCutOffAndOpensAgain() {
        List<Boolean> openWhileEnding = new ArrayList<>();
        gate.onClose(() -> openWhileEnding.add(gate.isOpen()));
        gate.check();
        leader = null;
        votersReachable = false;
        gate.check();
        gate.check();
        assertThat(openWhileEnding).containsExactly(false);

        leader = "a";
        gate.check();
        assertThat(gate.isOpen()).isTrue();
    }

    @Test
    void closesWhenItKnowsALeaderButStaysBehind() {
        runFor(60);
        assertThat(gate.isOpen()).isTrue();

        barrier = () -> CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)));
        runFor(15);
        assertThat(gate.isOpen()).isFalse();
    }

    private void runFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos += 1_000_000_000;
            gate.check();
        }
    }
}
