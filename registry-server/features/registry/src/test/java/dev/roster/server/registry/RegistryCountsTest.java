package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.BackupWriter;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryCountsTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final RegistryCounts census = new RegistryCounts(local.store, meters);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void countsServicesAndInstancesByStatus() {
        register("a", "orders", "i1", InstanceStatus.UP);
        register("a", "orders", "i2", InstanceStatus.DOWN);
        register("b", "orders", "i1", InstanceStatus.UP);
        new ServiceDefinitions(local.store, local.clock).define(EDITOR, key("a", "orders"),
                new ServiceDefinition(0.6, null, false, Map.of(), Map.of()));
        assertThat(gauge("roster.registry.services")).isZero();

        census.count();

        assertThat(gauge("roster.registry.services")).isEqualTo(2);
        assertThat(gauge("roster.registry.services.protected")).isEqualTo(1);
        assertThat(instances("up")).isEqualTo(2);
        assertThat(instances("down")).isEqualTo(1);
        assertThat(instances("starting")).isZero();

        census.count();
        assertThat(instances("down")).as("as it was").isEqualTo(1);

        register("a", "orders", "i2", InstanceStatus.UP);
        census.count();
        assertThat(gauge("roster.registry.services.protected")).isZero();
        assertThat(instances("down")).isZero();
    }

    @Test
    void followsServicesThatComeAndGoAlsoWhereTheHistoryIsCut() {
        register("a", "stays", "i1", InstanceStatus.UP);
        for (boolean cut : List.of(false, true)) {
            register("a", "goes", "i1", InstanceStatus.DOWN);
            census.count();
            assertThat(gauge("roster.registry.services")).isEqualTo(2);

            catalog.deregister(EDITOR, new InstanceKey(key("a", "goes"), new InstanceId("i1")));
            register("a", "stays", "i2", InstanceStatus.UP);
            if (cut) {
                Outcome.await(local.store.compact(new Compact(local.store.view().revision())));
            }
            census.count();

            assertThat(gauge("roster.registry.services")).isEqualTo(1);
            assertThat(gauge("roster.registry.instances.duplicate")).isEqualTo(1);
            assertThat(instances("up")).isEqualTo(2);
            assertThat(instances("down")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recountsAfterASnapshotOrBackupReplacesTheState(boolean byBackup) throws IOException {
        register("a", "before", "i1", InstanceStatus.DOWN);
        census.count();
        try (LocalStore other = new LocalStore()) {
            ServiceCatalog otherCatalog = new ServiceCatalog(other.store, other.clock, new Random(2));
            for (String id : List.of("i1", "i2", "i3")) {
                otherCatalog.register(EDITOR, new InstanceKey(key("a", "after"), new InstanceId(id)), new Registration(
                        new Endpoint("127.0.0.1", 1, false, Map.of()), null, InstanceStatus.UP, Traits.NONE,
                        List.of()));
            }
            if (byBackup) {
                restoreBackupOf(other);
            } else {
                installSnapshotOf(other);
            }
        }
        catalog.deregister(EDITOR, new InstanceKey(key("a", "after"), new InstanceId("i3")));

        census.count();

        assertThat(gauge("roster.registry.services")).isEqualTo(1);
        assertThat(gauge("roster.registry.instances.duplicate")).isEqualTo(1);
        assertThat(instances("up")).isEqualTo(2);
        assertThat(instances("down")).isZero();
    }

    private void restoreBackupOf(LocalStore other) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ReadView view = other.store.view();
        Key parts = Key.of("restore/part/");
        BackupWriter.write(new DataOutputStream(bytes), new BackupHeader("m1", view.revision(), other.clock.instant()),
                other.store.dataVersion(), view, List.of(), parts);
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("restore/part/0"), Value.of(bytes.toByteArray())))));
        Outcome.await(local.store.restore(new Restore(parts, false, new PutKey(Key.of("restore/done"), Value.EMPTY))));
    }

    private void installSnapshotOf(LocalStore other) throws IOException {
        // Unlike a real leader, the other store has an unrelated history, so the snapshot must not include it.
        Outcome.await(other.store.compact(new Compact(other.store.view().revision())));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        other.replicator.stateMachine().image().writeTo(new DataOutputStream(bytes));
        local.replicator.stateMachine().restore(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    }

    @Test
    void countsInstancesThatFlap() {
        for (int i = 0; i < 3; i++) {
            register("a", "orders", "i1", InstanceStatus.DOWN);
            register("a", "orders", "i1", InstanceStatus.UP);
        }
        register("a", "orders", "i1", InstanceStatus.DOWN);
        register("a", "orders", "i2", InstanceStatus.UP);

        census.count();

        assertThat(gauge("roster.registry.instances.flapping")).isEqualTo(1);
    }

    @Test
    void matchesTheRegistryAfterRandomChanges() {
        long seed = Long.getLong("roster.seed", new Random().nextLong());
        System.out.println("RegistryCountsTest seed " + seed);
        Random random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            for (int left = random.nextInt(8); left > 0; left--) {
                changeSomething(random);
            }
            census.count();

            List<RegisteredService> services = new ArrayList<>();
            new RegistryView(local.store.view()).forEachService(services::add);
            var all = services.stream().flatMap(service -> service.instances().stream()).toList();
            long addresses = all.stream().map(one -> List.of(one.key().service(), one.registration().endpoint()))
                    .distinct().count();
            assertThat(gauge("roster.registry.services")).isEqualTo(services.size());
            assertThat(services).filteredOn(service -> service.protection().isActive())
                    .hasSize((int) gauge("roster.registry.services.protected"));
            assertThat((long) gauge("roster.registry.instances.duplicate")).isEqualTo(all.size() - addresses);
            assertThat(all).filteredOn(RegisteredInstance::isFlapping)
                    .hasSize((int) gauge("roster.registry.instances.flapping"));
            for (InstanceStatus status : InstanceStatus.values()) {
                assertThat(all).filteredOn(one -> one.status() == status).hasSize((int) instances(status.label()));
            }
        }
    }

    private void changeSomething(Random random) {
        ServiceKey service = key("a", "s" + random.nextInt(3));
        InstanceKey instance = new InstanceKey(service, new InstanceId("i" + random.nextInt(6)));
        switch (random.nextInt(30)) {
            case 0 -> delete(RegistryKeys.all(service));
            case 1 -> delete(KeyRange.of(RegistryKeys.of(service)));
            case 2, 3, 4 -> delete(KeyRange.of(RegistryKeys.of(instance)));
            case 5, 6 -> new ServiceDefinitions(local.store, local.clock).define(EDITOR, service,
                    new ServiceDefinition(random.nextDouble(), null, false, Map.of(), Map.of()));
            default -> catalog.register(EDITOR, instance,
                    new Registration(
                            new Endpoint("127.0.0." + random.nextInt(1, 3), random.nextInt(1, 4), false, Map.of()),
                            null, random.nextBoolean() ? InstanceStatus.UP : InstanceStatus.DOWN, Traits.NONE,
                            List.of()));
        }
    }

    private void delete(KeyRange range) {
        Outcome.await(local.store.commit(Txn.when(List.of(), new DeleteKeys(range).withoutPrevious())));
    }

    private double instances(String status) {
        return meters.get("roster.registry.instances").tag("status", status).gauge().value();
    }

    private double gauge(String name) {
        return meters.get(name).gauge().value();
    }

    private void register(String namespace, String service, String id, InstanceStatus status) {
        catalog.register(EDITOR, new InstanceKey(key(namespace, service), new InstanceId(id)),
                new Registration(new Endpoint("h", 1, false, Map.of()), null, status, Traits.NONE, List.of()));
    }

    private static ServiceKey key(String namespace, String service) {
        return new ServiceKey(new NamespaceName(namespace), new ServiceName(service));
    }
}
