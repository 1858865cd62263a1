package dev.roster.server.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.security.audit.AuditWriter;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LargeTxn;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReserveTest {
    private static final long LIMIT = 32L << 20;
    private static final int SMALL = 1000;
    private static final int LARGE = 200_000;

    private final LocalStore local = new LocalStore();
    private final Reserve reserve = new Reserve(local.store::view, this::size, () -> LIMIT, () -> 3);
    private OptionalLong diskLeft = OptionalLong.empty();
    private final DiskReserve disk = new DiskReserve(() -> diskLeft, () -> 3);
    private final SpaceCensus census = new SpaceCensus(local.store::view, reserve, disk, (_, _) -> false, local.clock);
    private final Store store = new ReservingStore(local.store, reserve, disk, census);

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

        int rollbacks = untilRefused("ann", WritePriority.INCIDENT, n -> put("config/version/prod/a/" + n, LARGE));
        int signIns = as("ann", WritePriority.ACCESS, () -> untilRefused(n -> put("security/token/" + n, SMALL)));

        assertThat(rollbacks).isBetween(3, 4);
        assertThat(signIns).isBetween(30, 40);
        as("bob", WritePriority.KILL_SWITCH, () -> commit(put("config/version/prod/roster.flags.a/2", SMALL)));
        as("bob", WritePriority.INCIDENT,
                () -> AuditContext.outside(() -> commit(put("config/version/prod/b/2", LARGE))));
        commit(put("config/version/prod/c/1", SMALL));

        commit(new DeleteKeys(KeyRange.prefix("security/token/")));
        as("ann", WritePriority.ACCESS, () -> commit(put("security/token/next", SMALL)));
    }

    @Test
    void rollbacksLeaveTheirCallerTheKillSwitchAndTheWayOut() {
        fill();
        for (String user : List.of("ann", "bob", "eve", "joe", "kim", "lee", "max")) {
            untilRefused(user, WritePriority.INCIDENT, n -> put("config/version/prod/" + user + "/" + n, 20_000));
        }
        assertThat(untilRefused("ann", WritePriority.INCIDENT, n -> put("config/version/prod/b/" + n, 3000)))
                .isLessThan(100);

        assertThat(untilRefused("ann", WritePriority.KILL_SWITCH,
                n -> put("config/version/prod/roster.flags.a/" + n, 30_000)))
                .isBetween(10, 20);
        as("bob", WritePriority.KILL_SWITCH, () -> commit(put("config/version/prod/roster.flags.b/2", 30_000)));
        as("ann", WritePriority.ACCESS, () -> commit(put("security/token/next", SMALL)));
        as("ann", WritePriority.MAKING_ROOM, () -> commit(put("config/policy/staging", SMALL)));
        commit(put("registry/prod/orders!new", SMALL));
    }

    @Test
    void smallStepsOfAnIncidentHaveRoomWhenAllElseIsUsedUp() {
        fill();
        untilRefused(n -> put("registry/n" + n + "/s!i", 15_000));

        assertThatThrownBy(() -> commit(put("registry/prod/orders!new", 15_000))).hasMessageContaining("used up");
        as("bob", WritePriority.KILL_SWITCH, () -> commit(put("config/version/prod/roster.flags.a/2", 15_000)));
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

    @ParameterizedTest
    @CsvSource({"keys/, keys!lease/", "zookeeper//, zookeeper!child//", "etcd-v2//, etcd-v2!nodes/entry/"})
    void aFolderOfKeysLeavesRoomInItsTree(String tree, String internal) {
        fill();

        for (int n = 0; isAccepted(put("kv/prod/" + tree + "batch/" + n, 0),
                put("kv/prod/" + internal + "batch/" + n, 100)); n++) {
            assertThat(n).isLessThan(1000);
        }

        commit(put("kv/prod/" + tree + "orders/1", SMALL), put("kv/prod/" + internal + "orders/1", SMALL));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneCallerLeavesRoomInItsFolderAndItsNamespace(boolean onDisk) {
        if (onDisk) {
            diskLeft = OptionalLong.of(8L << 20);
        } else {
            fill();
        }

        for (int bytes : List.of(6000, 0)) {
            as("batch", WritePriority.ORDINARY,
                    () -> untilRefused(n -> put("kv/prod/consul/config/batch/" + bytes + "-" + n, bytes)));
            as("batch", WritePriority.ORDINARY,
                    () -> untilRefused(n -> put("kv/prod/consul/run" + bytes + "-" + n + "/state", bytes)));
        }
        diskLeft = onDisk ? OptionalLong.of(5L << 20) : diskLeft;

        assertThat(isAccepted(put("kv/prod/keys!lease/1", 100))).as("for nobody in particular").isFalse();
        Caller other = new Caller("orders", Role.APPLICATION, Caller.Means.TOKEN, "127.0.0.1", null);
        AuditContext.onBehalfOf(other,
                () -> commit(put("kv/prod/keys!lease/1", 100), put("kv/prod/consul/config/orders/a", 100)));
        Caller batch = new Caller("batch", Role.APPLICATION, Caller.Means.TOKEN, "127.0.0.1", null);
        AuditContext.asStep(batch, WritePriority.INCIDENT, () -> commit(put("kv/prod/zookeeper!lease/1", 100)));
    }

    @Test
    void aCallerGetsHalfOfTheRoomForLargeStepsOnAllMembersTogether() {
        AuditWriter audit = new AuditWriter("m", local.clock, new SecureRandom());
        Random leases = new Random(2);
        List<LargeTxn> members = IntStream.range(0, 3).mapToObj(_ -> {
            Reserve own = new Reserve(local.store::view, () -> (248L << 20) + size(), () -> 256L << 20, () -> 3);
            own.look();
            return new LargeTxn(new ReservingStore(local.store, own, disk, census), leases::nextLong, "config/import/");
        }).toList();
        IntFunction<Boolean> undo = n -> {
            List<Operation> operations = new ArrayList<>(List.of(audit.of(AuditContext.current().orElseThrow())));
            IntStream.range(0, n < 2 ? 4 : 3)
                    .forEach(i -> operations.add(put("config/version/prod/i" + i + "/" + n, 1 << 20)));
            return members.get(n).commit(List.of(), operations, (_, _) -> {}).succeeded();
        };

        assertThat(as("ann", WritePriority.INCIDENT, () -> undo.apply(0))).isTrue();

        assertThatThrownBy(() -> as("ann", WritePriority.INCIDENT, () -> undo.apply(1)))
                .hasMessageContaining("ann has used up");
        assertThat(as("bob", WritePriority.INCIDENT, () -> undo.apply(2))).isTrue();
    }

    @Test
    void namesTheLargestUserOnlyToThoseWhoMayReadIt() {
        fill();
        census.look();
        Supplier<Boolean> write = () -> commit(put("config/version/prod/a/1", LARGE));

        assertThatThrownBy(() -> as("ann", WritePriority.ORDINARY, write))
                .hasMessageMatching(".*largest user is namespace staging \\(9\\d %\\), with item fill .*");
        assertThatThrownBy(() -> AuditContext
                .during(new AuditContext.Act(Callers.of(Role.NONE), "config.publish", Map.of(), null), write))
                .hasMessageContaining("you may not read").hasMessageNotContaining("staging");
    }

    @Test
    void addsUpApplicationsAndWarnsFromFourFifths() {
        commit(put("registry/prod/orders!a", SMALL), put("registry/prod/orders-api!a", SMALL));
        commit(put("config/draft/prod/1/orders", LARGE), put("config/draft/prod/2/orders", LARGE));
        Stream.of("orders", "orders-eu", "roster.flags.orders", "orders-api-eu", "application")
                .forEach(item -> commit(put("config/version/prod/" + item + "/1", 100_000)));
        census.look();
        assertThat(census.warning()).isEmpty();

        for (int n = 0; size() < LIMIT * 8 / 10; n++) {
            commit(put("kv/prod/keys/cache/" + n, LARGE));
        }
        census.look();

        SpaceReport report = census.warning().orElseThrow();
        assertThat(report.full()).isFalse();
        assertThat(report.users().getFirst().user().name()).isEqualTo("keys:cache/");
        assertThat(report.describe(report.users().get(1))).isEqualTo("change sets (1 %)");
        assertThat(report.applications()).map(use -> use.user().name() + " " + use.bytes() / 100_000)
                .containsExactly("orders 3", "orders-api 1");
    }

    @Test
    void aNearlyFullDiskStopsWhoRewritesOrRepeatsAndNobodyElse() {
        diskLeft = OptionalLong.of(28L << 20);
        Compare shared = Compare.absent(Key.of("security/quota/" + "x".repeat(500)));

        assertThat(untilRefused(_ -> new Txn(List.of(shared), List.of(put("registry/staging/batch!i", 0)), List.of())))
                .isPositive();
        assertThat(untilRefused(_ -> new DeleteKeys(Key.of("kv/staging/keys/a/none")))).isPositive();
        assertThat(as("ann", WritePriority.INCIDENT, () -> untilRefused(_ -> put("config/version/prod/a/1", 1 << 20))))
                .isBetween(3, 5);

        commit(new Txn(List.of(shared), List.of(put("registry/staging/orders!new", SMALL)), List.of()));
        as("ann", WritePriority.KILL_SWITCH, () -> commit(put("config/version/prod/roster.flags.a/2", SMALL)));
        as("bob", WritePriority.INCIDENT, () -> commit(put("config/version/prod/a/2", 1 << 20)));

        diskLeft = OptionalLong.empty();
        commit(put("registry/staging/batch!i", LARGE));
    }

    @Test
    void theEndOfTheDiskIsForSmallStepsOfAnIncident() {
        diskLeft = OptionalLong.of(3L << 20);

        assertThat(isAccepted(put("registry/prod/orders!new", SMALL))).isFalse();
        assertThat(as("ann", WritePriority.INCIDENT, () -> isAccepted(put("config/version/prod/a/1", LARGE))))
                .isFalse();
        as("ann", WritePriority.KILL_SWITCH, () -> commit(put("config/version/prod/roster.flags.a/2", SMALL)));
        commit(put("audit/pending/1", SMALL));
    }

    private int untilRefused(String user, WritePriority priority, IntFunction<Operation> write) {
        return (int) IntStream.range(0, 100).takeWhile(n -> as(user, priority, () -> isAccepted(write.apply(n))))
                .count();
    }

    private boolean isAccepted(Operation... operations) {
        try {
            return commit(operations);
        } catch (StateFullException | StoreFullException e) {
            return false;
        }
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
            if (!isAccepted(write.apply(n))) {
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

    private static <T> T as(String user, WritePriority priority, Supplier<T> step) {
        Caller caller = new Caller(user, Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null);
        return AuditContext.during(new AuditContext.Act(caller, "test", Map.of(), null).prioritize(priority), step);
    }
}
