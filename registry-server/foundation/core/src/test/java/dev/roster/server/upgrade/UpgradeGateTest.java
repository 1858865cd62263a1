package dev.roster.server.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LargeTxn;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UpgradeGateTest {
    private static final PutKey COMMIT = new PutKey(Key.of("config/git/applied/shop"), Value.of("x"));
    private static final PutKey ORDINARY = new PutKey(Key.of("registry/instance"), Value.of("x"));

    private final LocalStore local = new LocalStore(DataVersion.FIRST);
    private final Store gate = new UpgradeGate(local.store);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void admitsNoWriteToOlderData() {
        assertThatThrownBy(() -> Outcome.await(gate.commit(Txn.of(ORDINARY))))
                .isExactlyInstanceOf(StoreUnavailableException.class);
        assertThatThrownBy(() -> Outcome.await(gate.grant(Duration.ofSeconds(5), () -> 1)))
                .isExactlyInstanceOf(StoreUnavailableException.class);
    }

    @Test
    void admitsNewFormatsOnlyAfterTheUpgradeHoweverTheyAreWritten() {
        Outcome.await(gate.agreeOn(DataVersion.PREVIOUS));
        List<Operation> large = new ArrayList<>(IntStream.range(0, 2 * Txn.MAX_OPERATIONS)
                .mapToObj(number -> new PutKey(Key.of("item/" + number), Value.EMPTY)).toList());
        large.add(COMMIT);
        List<Runnable> writes = List.of(() -> Outcome.await(gate.commit(Txn.of(ORDINARY, COMMIT))),
                () -> Outcome.await(gate.commit(new Txn(List.of(), List.of(), List.of(Txn.of(COMMIT))))),
                () -> Outcome.await(gate.commit(Txn.of(UpdateKey.keepingLease(COMMIT.key(), Value.of("y"))))),
                () -> new LargeTxn(gate, () -> 1, "parts/").commit(List.of(), large, (_, _) -> {}),
                () -> Outcome.await(gate.commit(
                        Txn.of(new PutKey(Key.of("config/rollout-policy/default"), Value.of(new byte[]{3}))))),
                () -> gate.requireWritable(COMMIT.key()));

        writes.forEach(write -> assertThatThrownBy(write::run).isInstanceOf(UpgradeInProgressException.class));
        assertThat(gate.view().count(KeyRange.ALL)).isZero();
        assertThat(Outcome.await(gate.commit(Txn.of(ORDINARY))).succeeded()).isTrue();

        Outcome.await(gate.agreeOn(DataVersion.NEWEST));
        writes.forEach(Runnable::run);
        assertThat(gate.view().find(COMMIT.key())).isPresent();
    }
}
