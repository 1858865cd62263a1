package dev.roster.server.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReserveTest {
    private static final long LIMIT = 32L << 20;
    private static final int SMALL = 1000;
    private static final int LARGE = 200_000;

    private final LocalStore local = new LocalStore();
    private final Reserve reserve = new Reserve(local.store::view, this::size, () -> LIMIT, () -> 3);
    private final Store store = new ReservingStore(local.store, reserve);

    @AfterEach
    void close() {
        local.close();
    }

    @ParameterizedTest
    @CsvSource({"registry/staging/batch!i, 15000", "config/version/staging/rules/, 500000", "kv/staging/keys/k, 15000",
            "coord/queues/staging/jobs/, 15000"})
    void stopsWhoFillsTheStoreAndNobodyElse(String prefix, int bytes) {
        assertThat(untilRefused(n -> put(prefix + n, bytes))).isPositive();

        assertThat(size()).isBetween(LIMIT * 95 / 100, LIMIT);
        commit(put("registry/prod/orders!new", SMALL));
        commit(put("registry/staging/orders!new", SMALL));
        commit(put("config/version/staging/orders/1", SMALL));
        assertThatThrownBy(() -> commit(put(prefix + "again", bytes))).hasMessageContaining("namespace staging");
    }

    @Test
    void manyNamesTakeNoMoreThanTheShareOfTheirNamespace() {
        fill();

        assertThat(untilRefused(n -> put("registry/staging/s" + n + "!i", SMALL))).isBetween(90, 100);
        commit(put("registry/prod/orders!new", SMALL));
    }

    @Test
    void anInstanceThatLeavesThroughAnotherMemberMakesRoomForItsReplacement() {
        for (int n = 0; n < 200; n++) {
            commit(put("registry/prod/orders!old" + n, SMALL));
        }
        fill();

        for (int n = 0; n < 200; n++) {
            commit(put("registry/prod/orders!new" + n, SMALL));
            Outcome.await(local.store.commit(Txn.of(new DeleteKeys(Key.of("registry/prod/orders!old" + n)))));
        }

        assertThat(untilRefused(n -> put("registry/prod/orders!more" + n, SMALL))).isBetween(45, 50);
    }

    @Test
    void whatAddsNothingIsAlwaysAccepted() {
        fill();

        commit(put("config/version/staging/fill/0", LARGE));
        commit(put("config/version/staging/fill/next", LARGE / 2),
                new DeleteKeys(Key.of("config/version/staging/fill/1")));
    }

    @Test
    void aDeletionInTheOtherBranchEarnsNoCredit() {
        fill();
        Txn txn = new Txn(List.of(), List.of(put("config/version/staging/fill/next", LARGE)),
                List.of(new DeleteKeys(KeyRange.prefix("config/"))));

        assertThatThrownBy(() -> Outcome.await(store.commit(txn))).isInstanceOf(StateFullException.class);
    }

    @Test
    void oneCallerCannotUseUpTheRoomForIncidents() {
        fill();

        int rollbacks = as("ann", "config.rollback", () -> untilRefused(n -> put("config/version/prod/a/" + n, LARGE)));
        int signIns = as("ann", "token.issue", () -> untilRefused(n -> put("security/token/" + n, SMALL)));

        assertThat(rollbacks).isOne();
        assertThat(signIns).isBetween(30, 40);
        as("bob", "flag.switch", () -> commit(put("config/version/prod/roster.flags.a/2", SMALL)));
        as("bob", "config.undo", () -> AuditContext.outside(() -> commit(put("config/version/prod/b/2", LARGE))));
        commit(put("config/version/prod/c/1", SMALL));

        commit(new DeleteKeys(KeyRange.prefix("security/token/")));
        as("ann", "token.issue", () -> commit(put("security/token/next", SMALL)));
    }

    @Test
    void smallStepsOfAnIncidentHaveRoomWhenAllElseIsUsedUp() {
        fill();
        untilRefused(n -> put("registry/n" + n + "/s!i", 15_000));

        assertThatThrownBy(() -> commit(put("registry/prod/orders!new", 15_000))).hasMessageContaining("used up");
        as("bob", "flag.switch", () -> commit(put("config/version/prod/roster.flags.a/2", 15_000)));
        assertThat(size()).isLessThan(LIMIT + LIMIT / 16);
    }

    @Test
    void countsWritesInFlight() {
        Txn large = Txn.of(put("config/version/staging/a/1", 1 << 20));
        List<Runnable> ends = IntStream.range(0, 10).mapToObj(_ -> reserve.admit(large)).toList();
        assertThatThrownBy(() -> reserve.admit(large)).isInstanceOf(StoreOverloadedException.class);
        ends.forEach(Runnable::run);
        fill();

        Txn surge = Txn.of(put("registry/prod/orders!a", 40_000));
        Runnable end = reserve.admit(surge);
        assertThatThrownBy(() -> reserve.admit(surge)).isInstanceOf(StateFullException.class);
        end.run();
        commit(put("registry/prod/orders!a", 40_000));
    }

    @Test
    void acceptsEverythingAgainOnceThereIsRoom() {
        fill();
        commit(new DeleteKeys(KeyRange.prefix("config/version/staging/fill/1")));

        commit(put("config/version/staging/other/1", LARGE));

        assertThat(reserve.isFull()).isFalse();
    }

    @Test
    void boundsTheAuditLogWithoutRejectingItsEntries() {
        fill();
        assertThat(reserve.isAuditLogTooLarge()).isFalse();

        commit(put("audit/entry/1", LARGE), put("audit/entry/2", LARGE));
        assertThat(reserve.isAuditLogTooLarge()).isTrue();

        commit(new DeleteKeys(Key.of("audit/entry/1")).withoutPrevious());
        assertThat(reserve.isAuditLogTooLarge()).isFalse();
    }

    private long size() {
        return local.replicator.stateMachine().bytes();
    }

    private void fill() {
        untilRefused(n -> put("config/version/staging/fill/" + n, LARGE));
        assertThat(reserve.isFull()).isTrue();
    }

    private int untilRefused(IntFunction<Operation> write) {
        for (int n = 0; n < 10_000; n++) {
            try {
                commit(write.apply(n));
            } catch (StateFullException e) {
                return n;
            }
        }
        throw new AssertionError("never refused");
    }

    private boolean commit(Operation... operations) {
        return Outcome.await(store.commit(Txn.of(operations))).succeeded();
    }

    private static PutKey put(String key, int bytes) {
        return new PutKey(Key.of(key), Value.of(new byte[bytes]));
    }

    private static <T> T as(String user, String action, Supplier<T> step) {
        Caller caller = new Caller(user, Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null);
        return AuditContext.during(new AuditContext.Act(caller, action, Map.of(), null), step);
    }
}
