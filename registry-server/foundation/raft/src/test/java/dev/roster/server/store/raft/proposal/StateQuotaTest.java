package dev.roster.server.store.raft.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateQuotaTest {

    private static final long LIMIT = 16L << 20;
    private static final long RESERVE = 1L << 20;
    private static final PutKey PUT = new PutKey(Key.of("k"), Value.of("v"));
    private static final DeleteKeys DELETE = new DeleteKeys(Key.of("d"));

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private long size;
    private final StateQuota quota = new StateQuota(() -> size, LIMIT, meters);

    /** The first is the heap of a container with 1 GiB. */
    @ParameterizedTest
    @CsvSource({"614, 179", "100, 16", "300, 22", "1024, 384", "2304, 1024", "8192, 3968"})
    void leavesHalfOfTheHeapForWhatReplacesTheState(long heap, long fitting) {
        assertThat(StateQuota.fitting(heap << 20)).isEqualTo(fitting << 20);
    }

    @Test
    void countsDecodedCopiesAgainstTheLimit() {
        Txn put = Txn.of(new PutKey(Key.of("a"), Value.EMPTY));
        size = (LIMIT + RESERVE) / 4;
        assertThat(quota.refuses(put)).isFalse();

        quota.countCopy(() -> 3 * size);

        assertThat(quota.refuses(put)).isTrue();
        assertThat(meters.get("roster.store.state.size").gauge().value()).isEqualTo((double) (LIMIT + RESERVE));
        size--;
        assertThat(quota.refuses(put)).isFalse();
    }

    @Test
    void takesEverythingBelowTheLimit() {
        size = LIMIT - 1;

        expectTaken(Txn.of(PUT));
        expectTaken(new GrantLease(new LeaseId(1), Duration.ofSeconds(9)));
    }

    @Test
    void refusesNewDataAtTheEndOfTheReserve() {
        size = LIMIT + RESERVE;

        expectRefused(Txn.of(PUT));
        expectRefused(Txn.of(UpdateKey.keepingLease(Key.of("k"), Value.of("v"))));
        expectRefused(new Txn(List.of(), List.of(), List.of(Txn.of(PUT))));
        expectRefused(new GrantLease(new LeaseId(1), Duration.ofSeconds(9)));
        expectRefused(new CommitParts(Key.of("parts"), 1));
    }

    @Test
    void takesWhatAddsNothing() {
        size = 2 * LIMIT;

        expectTaken(new RevokeLeases(List.of(new LeaseId(1))));
        expectTaken(new Compact(new Revision(1)));
        expectTaken(Txn.of(DELETE));
        expectTaken(Txn.of(new ReadKeys(KeyRange.prefix("a"), 1)));
        expectTaken(Txn.of(UpdateKey.keepingValue(Key.of("k"), LeaseId.NONE)));
    }

    @Test
    void acceptsWritesUntilTheReserveEnds() {
        size = LIMIT + RESERVE - 1;

        expectTaken(new CommitParts(Key.of("parts"), 1));
        expectTaken(new GrantLease(new LeaseId(1), Duration.ofSeconds(9)));
        expectTaken(Txn.of(PUT));
        expectTaken(Txn.of(DELETE, PUT));
        expectTaken(Txn.of(Txn.of(DELETE), PUT));

        size = LIMIT + RESERVE;
        expectRefused(new CommitParts(Key.of("parts"), 1));
        expectRefused(Txn.of(DELETE, PUT));
        expectTaken(Txn.of(DELETE));
    }

    @Test
    void showsSizeAndLimit() {
        size = 7;

        assertThat(meters.get("roster.store.state.size").gauge().value()).isEqualTo(7);
        assertThat(meters.get("roster.store.state.limit").gauge().value()).isEqualTo(LIMIT);
        assertThat(quota.refusal().limitBytes()).isEqualTo(LIMIT);
    }

    @Test
    void refusesALimitThatIsTooLargeForSnapshots() {
        assertThatExceptionOfType(InvalidCommandException.class)
                .isThrownBy(() -> new StateQuota(() -> 0, StateQuota.MAX_BYTES + 1,
                        new SimpleMeterRegistry()));
        assertThatExceptionOfType(InvalidCommandException.class)
                .isThrownBy(() -> new StateQuota(() -> 0, StateQuota.MIN_BYTES - 1,
                        new SimpleMeterRegistry()));
    }

    private void expectTaken(Command command) {
        assertThat(quota.refuses(command)).as("%s", command).isFalse();
    }

    private void expectRefused(Command command) {
        assertThat(quota.refuses(command)).as("%s", command).isTrue();
    }
}
