package dev.roster.server.registry.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.Origins;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.index.RecentChange.Kind;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.ReplicatedStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The index works only when a test lets it, so it can be as far behind as the test likes. */
class RegistryIndexTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final Duration WINDOW = Duration.ofMinutes(3);

    @AutoClose
    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean caughtUp = true;
    private long nanos;
    private final RegistryIndex index = new RegistryIndex(new ReplicatedStore(local.replicator, tasks::add),
            NamespaceName.DEFAULT,
            () -> caughtUp, tasks::add, () -> nanos);

    @Test
    void isDroppedOnceNobodyWaitsAndStillServesWhoHasIt() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        RegistryIndexes indexes = new RegistryIndexes(_ -> index, meters);
        CompletableFuture<Void> waiting = indexes.borrow(NamespaceName.DEFAULT).anyChange(read());
        refreshAnHourLater(indexes);
        assertThat(indexes.namespaces()).hasSize(1);

        waiting.cancel(false);
        refreshAnHourLater(indexes);
        assertThat(indexes.namespaces()).isEmpty();
        assertThat(meters.getMeters()).isEmpty();

        CompletableFuture<Void> late = index.anyChange(read());
        register("orders", "a");
        refreshAnHourLater(indexes);
        assertThat(late).isCompleted();
    }

    @Test
    void isKeptForAProtocolWithOneNamespace() {
        RegistryIndexes indexes = new RegistryIndexes(_ -> index, new SimpleMeterRegistry());
        indexes.of(NamespaceName.DEFAULT);
        refreshAnHourLater(indexes);

        assertThat(indexes.namespaces()).hasSize(1);
    }

    @Test
    void countsItsHeapThroughChangesAndANewBuild() {
        register("orders", "a");
        read();
        long plain = index.bytes();

        register("orders", "a", IntStream.range(0, 200).mapToObj(Integer::toString).toArray(String[]::new));
        read();
        assertThat(index.bytes()).as("a string takes 48 bytes or more").isGreaterThan(plain + 200 * 48);

        InstanceKey key = register("orders", "a");
        compact();
        read();
        assertThat(index.bytes()).isPositive().isEqualTo(plain);

        register("orders", "a", "blue");
        catalog.deregister(EDITOR, key);
        read();
        assertThat(index.bytes()).isZero();
    }

    @Test
    void answersNothingUntilTheMemberHasCaughtUp() {
        caughtUp = false;
        assertThatThrownBy(this::read).isInstanceOf(StoreUnavailableException.class);
        assertThatThrownBy(() -> index.recent(EDITOR)).isInstanceOf(StoreUnavailableException.class);

        caughtUp = true;
        assertThat(read().changedAt("orders")).isEqualTo(1);
    }

    @Test
    void showsAWriteAtOnceAndLeavesEarlierSnapshotsAlone() {
        register("stock", "a");
        RegistrySnapshot before = read();

        InstanceKey key = register("orders", "a");

        assertThat(read().findInstance(key)).contains(catalog.getInstance(EDITOR, key));
        assertThat(before.findInstance(key)).isEmpty();
        assertThat(read().find("stock")).containsSame(before.find("stock").orElseThrow());
    }

    @Test
    void needsNoOtherThreadWhenOnlyOtherThingsHaveChanged() {
        read();
        put("registry/elsewhere/orders!a");

        assertThat(index.current(EDITOR)).isCompleted();
    }

    @Test
    void prefersTheExactSpellingAndThenLowerCase() {
        List.of("Orders", "orders", "orders-archive", "My Shop").forEach(service -> register(service, "a"));

        assertThat(read().named("ORDERS")).map(service -> service.key().name().value()).containsExactly("Orders",
                "orders");
        assertThat(read().find("Orders").orElseThrow().key()).hasToString("default/Orders");
        assertThat(read().find("ORDERS").orElseThrow().key()).hasToString("default/orders");
        assertThat(read().find("MY SHOP")).isPresent();
    }

    @Test
    void showsOnlyTheServicesThatTheCallerMayRead() {
        InstanceKey allowed = register("Orders", "a");
        InstanceKey hidden = register("orders", "a");
        register("stock", "a");
        read();

        RegistrySnapshot seen = index.recent(Callers.reading(AccessScope.Kind.SERVICES, "Orders"));

        assertThat(seen.showsAll()).isFalse();
        assertThat(seen.services()).isEqualTo(seen.named("orders")).map(IndexedService::key)
                .containsExactly(allowed.service());
        assertThat(seen.find("orders")).isEmpty();
        assertThat(seen.findInstance(hidden)).isEmpty();
        assertThat(seen.withAlias("consul", "a")).isEqualTo(seen.onHost("HOST-A")).map(RegisteredInstance::key)
                .containsExactly(allowed);
        assertThat(seen.withAlias("eureka", "a")).isEmpty();
        assertThat(seen.changesWithin(WINDOW).orElseThrow()).hasSize(1);
        assertThat(seen.changedAt("stock")).isEqualTo(seen.changedAt("never-there"));
    }

    @Test
    void sendsCallersToInstancesWithoutWeightOnlyIfThereAreNoOthers() {
        InstanceKey usual = register("orders", "a");
        InstanceKey weightless = register("orders", "b");
        catalog.amend(EDITOR, weightless,
                present -> present.registration().withTraits(new Traits(null, null, null, List.of(), 0, Map.of())));
        assertThat(read().find("orders").orElseThrow().callable()).map(RegisteredInstance::key).containsExactly(usual);

        catalog.amend(EDITOR, usual, present -> present.registration().withStatus(InstanceStatus.DRAINING));
        assertThat(read().find("orders").orElseThrow().callable()).map(RegisteredInstance::key)
                .containsExactly(weightless);
    }

    @Test
    void keepsAServiceThatIsOnlyDefined() {
        InstanceKey key = register("orders", "a");
        new ServiceDefinitions(local.store, local.clock).define(EDITOR, key.service(), ServiceDefinition.DEFAULT);
        catalog.deregister(EDITOR, key);

        assertThat(read().find("orders").orElseThrow().hasInstances()).isFalse();
        assertThat(read().catalogChangedAt()).isEqualTo(local.revision());
    }

    @Test
    void wakesEachWaiterForItsOwnTopicAlone() {
        register("orders", "a", "blue");
        RegistrySnapshot seen = read();
        var orders = index.changeOf("ORDERS", seen);
        var stock = index.changeOf("stock", seen);
        var any = index.anyChange(seen);
        var names = index.catalogChange(seen);

        register("orders", "b", "blue");
        work();
        assertThat(List.of(orders, any, names, stock)).map(CompletableFuture::isDone).containsExactly(true, true, false,
                false);

        var late = index.changeOf("orders", seen);
        work();
        assertThat(late).isCompleted();

        register("orders", "b", "green");
        work();
        assertThat(names).isCompleted();
        assertThat(stock).isNotDone();
    }

    @Test
    void forgetsAWaiterThatGivesUp() {
        var meters = new SimpleMeterRegistry();
        index.measure(meters);
        var waiter = index.changeOf("orders", read());
        assertThat(meters.get("roster.registry.index.waiters").gauge().value()).isEqualTo(1);

        waiter.cancel(false);
        assertThat(meters.get("roster.registry.index.waiters").gauge().value()).isZero();
    }

    @Test
    void noticesARemovalWhoseHistoryIsGone() {
        InstanceKey key = register("orders", "a");
        var waiter = index.changeOf("orders", read());

        long removed = catalog.deregister(EDITOR, key);
        compact();
        work();

        assertThat(waiter).isCompleted();
        assertThat(read().services()).isEmpty();
        assertThat(read().changedAt("orders")).isEqualTo(removed);
        assertThat(read().changesWithin(WINDOW)).isEmpty();
        nanos += WINDOW.toNanos();
        assertThat(read().changesWithin(WINDOW)).contains(List.of());
    }

    @Test
    void holdsNoInstanceTwiceWhileItIsBuiltAgain() {
        InstanceKey key = register("orders", "a");
        RegisteredInstance known = read().findInstance(key).orElseThrow();

        register("orders", "b");
        compact();

        assertThat(read().changesWithin(WINDOW)).as("it was built again").isEmpty();
        assertThat(read().findInstance(key)).containsSame(known);
    }

    @Test
    void neverTellsAnEarlierRevisionOfAServiceThatItHasForgotten() {
        long removed = catalog.deregister(EDITOR, register("orders", "a"));
        assertThat(read().changedAt("orders")).isEqualTo(removed);

        for (int i = 0; i < IndexWriter.MAX_GONE; i++) {
            catalog.deregister(EDITOR, register("job-" + i, "a"));
        }

        assertThat(read().changedAt("orders")).isStrictlyBetween(removed, local.revision());
    }

    @Test
    void tellsRecentChangesWithTheLastRecordOfWhatWasRemoved() {
        register("orders", "a");
        catalog.deregister(EDITOR, register("orders", "a", "last"));

        List<RecentChange> changes = read().changesWithin(WINDOW).orElseThrow();

        assertThat(changes).map(RecentChange::kind).containsExactly(Kind.ADDED, Kind.MODIFIED, Kind.REMOVED);
        assertThat(ForeignRegistration.tagsOf(changes.getLast().instance())).containsExactly("last");
        nanos += WINDOW.toNanos();
        assertThat(read().changesWithin(WINDOW)).contains(List.of());
    }

    @Test
    void admitsThatTheWindowHasOverflowed() {
        String tag = "t".repeat(60_000);
        for (long bytes = 0; bytes < ChangeWindow.MAX_BYTES; bytes += tag.length()) {
            assertThat(read().revision()).isEqualTo(local.revision());
            register("orders", "a", tag);
        }

        assertThat(read().changesWithin(WINDOW)).isEmpty();
    }

    @Test
    void leavesOutARecordThatCannotBeRead() {
        put("registry/default/orders!damaged");
        register("orders", "a");

        assertThat(read().find("orders").orElseThrow().instances()).hasSize(1);
    }

    @Test
    void agreesWithTheStoreThroughRandomChanges() {
        long seed = Long.getLong("roster.index.seed", System.nanoTime());
        Random random = new Random(seed);
        for (int step = 0; step < 500; step++) {
            InstanceKey key = register("s" + random.nextInt(3), "i" + random.nextInt(3), "t" + random.nextInt(3));
            switch (random.nextInt(8)) {
                case 0 -> compact();
                case 1, 2, 3, 4 -> catalog.deregister(EDITOR, key);
                default -> assertAsStored(read(), "roster.index.seed=" + seed);
            }
        }
    }

    @Test
    void losesNoWriteAndNoWakingBetweenThreads() {
        try (LocalStore shared = new LocalStore()) {
            var writes = new ServiceCatalog(shared.store, shared.clock, new Random(1));
            var threaded = new RegistryIndex(shared.store, NamespaceName.DEFAULT, () -> true,
                    Thread::startVirtualThread, () -> 0);

            IntStream.range(0, 400).parallel().forEach(i -> {
                ForeignRegistration declared = new ForeignRegistration("s" + i, "a", "h", 1, List.of(), Map.of());
                RegistrySnapshot before = RegistryIndex.await(threaded.linearizable(EDITOR));
                writes.register(EDITOR, declared.key(NamespaceName.DEFAULT), Origins.registration(declared));
                var woken = threaded.changeOf(declared.service(), before);

                assertThat(RegistryIndex.await(threaded.current(EDITOR)).find(declared.service())).isPresent();
                assertThat(woken).succeedsWithin(1, TimeUnit.MINUTES);
            });
        }
    }

    private void assertAsStored(RegistrySnapshot snapshot, String seed) {
        List<RegisteredInstance> stored = new RegistryView(local.store.view()).instances(NamespaceName.DEFAULT,
                _ -> true, 100);
        assertThat(snapshot.services()).as(seed).flatMap(IndexedService::instances).isEqualTo(stored);
        assertThat(snapshot.withAlias("consul", "i1")).as(seed)
                .isEqualTo(stored.stream().filter(instance -> instance.key().id().value().equals("i1")).toList());
        for (IndexedService service : snapshot.services()) {
            assertThat(service.tags()).as(seed)
                    .hasSameElementsAs(
                            service.instances().stream().map(ForeignRegistration::tagsOf).flatMap(List::stream)
                                    .toList());
        }
    }

    private InstanceKey register(String service, String id, String... tags) {
        ForeignRegistration declared = new ForeignRegistration(service, id, "host-" + id, 8080, List.of(tags),
                Map.of());
        return catalog.register(EDITOR, declared.key(NamespaceName.DEFAULT), Origins.registration(declared)).instance()
                .key();
    }

    private void put(String key) {
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of(key), Value.EMPTY, LeaseId.NONE))));
    }

    private void compact() {
        Outcome.await(local.store.compact(new Compact(new Revision(local.revision()))));
    }

    private void refreshAnHourLater(RegistryIndexes indexes) {
        nanos += TimeUnit.HOURS.toNanos(1);
        indexes.refresh();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private RegistrySnapshot read() {
        var snapshot = index.current(EDITOR);
        work();
        return RegistryIndex.await(snapshot);
    }

    private void work() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
