package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class InitialDataVersionTest {

    private static final Txn WRITE = Txn.of(new PutKey(Key.of("k"), Value.of("v")));

    @AutoClose
    private final LocalStore local = new LocalStore();
    private @Nullable Integer othersVersion = DataVersion.NEWEST.number();
    private boolean reachable = true;
    private Runnable catchUp = () -> {};
    private final ClusterView cluster = () -> new ClusterState(null, "a", "a", 1, 0,
            List.of(new ClusterMember("b", null, true, reachable, null, othersVersion)), 1, true);

    private InitialDataVersion start(boolean seeded) {
        return new InitialDataVersion(new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<Void> agreeOn(DataVersion version) {
                return othersVersion == null || othersVersion < version.number()
                        ? CompletableFuture.failedFuture(new DataVersionUnknownException(version, List.of("b")))
                        : super.agreeOn(version);
            }

            @Override
            public CompletableFuture<ReadView> linearizableView() {
                catchUp.run();
                return super.linearizableView();
            }
        }, seeded, local.clock);
    }

    private void assertSettlesAt(DataVersion version, InitialDataVersion initial) {
        assertThat(initial.settle(cluster)).isTrue();
        assertThat(Outcome.await(initial.guardedStore().commit(WRITE)).succeeded()).isTrue();
        assertThat(local.store.dataVersion()).isEqualTo(version);
    }

    @Test
    void aClusterIsStillNewAfterAnInterruptedFirstStart() {
        Store interrupted = start(false).guardedStore();
        Outcome.await(interrupted.agreeOn(DataVersion.ORIGINS));
        assertThatThrownBy(() -> Outcome.await(interrupted.commit(WRITE)))
                .isInstanceOf(StoreUnavailableException.class);

        assertSettlesAt(DataVersion.NEWEST, start(false));
    }

    @Test
    void anEmptyMemberDoesNotFinalizeTheClusterThatItJoins() {
        catchUp = () -> Outcome.await(local.store.commit(WRITE));

        assertSettlesAt(DataVersion.FIRST, start(false));
    }

    @Test
    void aClusterWithOnlyALeaseIsNotNew() {
        GrantLease lease = new GrantLease(new LeaseId(7), Duration.ofMinutes(1));
        assertThat(start(false).guardedStore().grant(lease)).isCompletedExceptionally();
        Outcome.await(local.store.grant(lease));

        assertSettlesAt(DataVersion.FIRST, start(false));
    }

    @Test
    void aBackupDecidesTheVersion() {
        assertSettlesAt(DataVersion.FIRST, start(true));
    }

    @Test
    void anOlderFounderKeepsTheVersionEvenAfterItsUpgrade() {
        othersVersion = DataVersion.FEDERATION.number();
        assertSettlesAt(DataVersion.FIRST, start(false));

        othersVersion = DataVersion.NEWEST.number();
        assertSettlesAt(DataVersion.FIRST, start(false));
    }

    @Test
    void startsAtTheVersionThatAnOlderFounderWouldStartAt() {
        othersVersion = DataVersion.SCALE.number();
        assertSettlesAt(DataVersion.SCALE, start(false));

        othersVersion = DataVersion.NEWEST.number();
        assertSettlesAt(DataVersion.SCALE, start(false));
    }

    @Test
    void waitsForAFounderThatRestarts() {
        InitialDataVersion initial = start(false);
        othersVersion = null;
        reachable = false;
        assertThat(initial.settle(cluster)).isFalse();
        local.clock.advance(InitialDataVersion.SILENCE.minusSeconds(1));
        assertThat(initial.settle(cluster)).isFalse();
        local.clock.advance(Duration.ofHours(1));
        reachable = true;
        assertThat(initial.settle(cluster)).isFalse();

        othersVersion = DataVersion.NEWEST.number();
        assertSettlesAt(DataVersion.NEWEST, initial);
    }

    @Test
    void startsUnfinalizedIfAFounderStaysDown() {
        InitialDataVersion initial = start(false);
        othersVersion = null;
        reachable = false;
        assertThat(initial.settle(cluster)).isFalse();
        local.clock.advance(InitialDataVersion.SILENCE);
        assertSettlesAt(DataVersion.FIRST, initial);
    }

    @Test
    void aFounderThatNeverReportsAVersionIsOlder() {
        InitialDataVersion initial = start(false);
        othersVersion = null;
        assertThat(initial.settle(cluster)).isFalse();

        local.clock.advance(InitialDataVersion.SILENCE);
        assertSettlesAt(DataVersion.FIRST, initial);
    }
}
