package dev.roster.server.store.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.raft.MemberVersion;
import dev.roster.server.store.raft.membership.VersionAgreement;
import dev.roster.server.store.raft.transport.PeerCalls;
import dev.roster.server.store.raft.transport.PeerStatus;
import dev.roster.server.store.state.StateMachine;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** A member whose list of members is old must not raise the data version by it. Each member responds, or fails to, at once. */
class VersionBarrierTest {

    private static final DataVersion LATER = new DataVersion(2);

    private final List<CompletableFuture<Void>> barriers = new ArrayList<>();
    private final List<Command> proposed = new ArrayList<>();
    private Set<String> others = Set.of("b");
    private final ClusterCommunicationService network = (ClusterCommunicationService) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{ClusterCommunicationService.class},
            (_, _, send) -> send[4].toString().startsWith("silent")
                    ? CompletableFuture.failedFuture(new TimeoutException())
                    : CompletableFuture.completedFuture(new MemberVersion(null,
                            send[4].equals(MemberId.from("old")) ? DataVersion.FIRST : LATER).toBytes()));
    private final VersionAgreement agreement = new VersionAgreement(new PeerCalls(network, _ -> Set.of()),
            new MemberVersion(null, LATER), () -> others, _ -> PeerStatus.Role.VOTER, StateMachine.empty(), () -> {
                barriers.add(new CompletableFuture<>());
                return barriers.getLast();
            }, command -> CompletableFuture.completedFuture(proposed.add(command)), () -> 0, new SimpleMeterRegistry());

    @Test
    void asksAMemberThatIsKnownOnlyAfterTheBarrier() {
        CompletableFuture<Void> agreed = agreement.agreeOn(LATER, true);
        assertThat(proposed).isEmpty();

        passBarrier("b", "c");
        passBarrier("b", "c");

        assertThat(agreed).isCompleted();
        assertThat(proposed).containsExactly(new RaiseDataVersion(LATER));
    }

    @Test
    void raisesNothingIfAMemberWasAddedWhileTheOthersWereAsked() {
        CompletableFuture<Void> agreed = agreement.agreeOn(LATER, true);
        assertThat(proposed).isEmpty();

        passBarrier("b");
        passBarrier("b", "old");

        assertThat(agreed.exceptionNow()).isInstanceOf(StoreUnavailableException.class);
        assertThat(proposed).isEmpty();
    }

    @Test
    void raisesNothingIfOnlyAMinorityResponds() {
        CompletableFuture<Void> agreed = agreement.agreeOn(LATER, true);

        passBarrier("silent-1", "silent-2");
        passBarrier("silent-1", "silent-2");

        assertThat(agreed.exceptionNow()).isInstanceOf(StoreUnavailableException.class);
        assertThat(proposed).isEmpty();
    }

    @Test
    void raisesNothingWithoutABarrier() {
        CompletableFuture<Void> agreed = agreement.agreeOn(LATER, true);

        barriers.forEach(barrier -> barrier.completeExceptionally(new StoreUnavailableException(Duration.ZERO)));

        assertThat(proposed).isEmpty();
        assertThat(agreed.exceptionNow()).isInstanceOf(StoreUnavailableException.class);
    }

    private void passBarrier(String... committedList) {
        others = Set.of(committedList);
        barriers.getLast().complete(null);
    }
}
