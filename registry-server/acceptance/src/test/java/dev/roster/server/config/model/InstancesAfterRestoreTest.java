package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.git.GitSource;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.InstanceAction;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.OperatorActions;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryRules;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.UnhealthyInstances;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore keeps the instances that are alive, and offers none that is known to have failed since the backup. */
class InstancesAfterRestoreTest {
    private static final InstanceKey KEY = new InstanceKey(new ServiceKey(ConfigCenter.STAGE, new ServiceName("db")),
            new InstanceId("a"));
    private static final Duration TTL = Duration.ofSeconds(30);

    @AutoClose
    private final ConfigCenter center;
    private final ServiceCatalog catalog;

    InstancesAfterRestoreTest(@TempDir Path directory) {
        center = new ConfigCenter(directory, GitSource.Edits.REFUSE);
        catalog = new ServiceCatalog(center.store, center.local.clock, new Random(1));
    }

    @Test
    void aFailedCheckStaysFailedUntilItsNextResult() {
        Check check = new Check(new CheckId("alive"), new CheckMethod.Report(TTL), CheckStatus.PASSING, null);
        InstanceHealth health = new InstanceHealth(center.store, center.local.clock, new Random(2));
        register(1, InstanceStatus.UP, check);
        byte[] backup = center.backup();
        health.report(ADMIN, KEY, check.id(), CheckStatus.CRITICAL, "No disk");

        center.restore(backup);
        center.restore(backup);

        assertThat(status()).hasValue(InstanceStatus.DOWN);
        health.report(ADMIN, KEY, check.id(), CheckStatus.PASSING, "");
        assertThat(status()).hasValue(InstanceStatus.UP);
    }

    @Test
    void aFailureOutlastsTheRestoreOfABackupThatWasTooOldUnlessItHasEnded() {
        byte[] tooOld = center.backup();
        register(1, InstanceStatus.UP);
        byte[] backup = center.backup();

        for (InstanceStatus reported : List.of(InstanceStatus.DOWN, InstanceStatus.UP)) {
            register(1, reported);
            center.restore(tooOld);
            center.restore(backup);

            assertThat(status()).hasValue(reported);
        }
    }

    @Test
    void aNewInstanceReplacesThoseThatHaveStoppedAndKeepsItsLease() {
        InstanceKey old = new InstanceKey(KEY.service(), new InstanceId("old"));
        catalog.register(ADMIN, old, leased(InstanceStatus.UP));
        byte[] backup = center.backup();
        center.local.pass(TTL.multipliedBy(2));
        catalog.register(ADMIN, KEY, leased(InstanceStatus.UP));

        center.restore(backup);

        assertThat(new RegistryView(center.store.view()).findInstance(old)).isEmpty();
        for (int i = 0; i < 4; i++) {
            center.local.pass(TTL.dividedBy(2));
            catalog.renew(ADMIN, KEY);
        }
        assertThat(status()).hasValue(InstanceStatus.UP);
        center.local.pass(TTL.multipliedBy(2));
        assertThat(status()).isEmpty();
    }

    @Test
    void anUnhealthyApplicationStaysUnhealthy() {
        var unhealthy = new UnhealthyInstances(center.store, center.local.clock, new Random(2), RegistryRules.DEFAULT);
        catalog.register(ADMIN, KEY, leased(InstanceStatus.UP));
        byte[] backup = center.backup();
        catalog.register(ADMIN, KEY, leased(InstanceStatus.DOWN));
        unhealthy.report(ADMIN, KEY, leased(InstanceStatus.DOWN), List.of(new FailingIndicator("db", "Refused")));

        center.restore(backup);

        assertThat(status()).hasValue(InstanceStatus.DOWN);
        assertThat(RegistryView.withUnhealthy(center.store.view()).findInstance(KEY).orElseThrow().failing())
                .hasSize(1);
    }

    @Test
    void aRestoreNeitherTakesBackADrainNorBringsOneBack() {
        var operator = new OperatorActions(center.store, center.local.clock);
        register(1, InstanceStatus.UP);
        byte[] before = center.backup();
        operator.apply(ADMIN, KEY, InstanceAction.Amend.drain("disk", "ann", center.local.clock.instant()));
        byte[] drained = center.backup();

        center.restore(before);
        assertThat(status()).hasValue(InstanceStatus.DRAINING);

        catalog.deregister(ADMIN, KEY);
        center.restore(before);
        assertThat(status()).hasValue(InstanceStatus.DRAINING);

        operator.apply(ADMIN, KEY, new InstanceAction.Release());
        center.restore(drained);
        assertThat(status()).hasValue(InstanceStatus.UP);
        assertThat(operator.remembered(ADMIN, KEY.service())).isEmpty();
    }

    @Test
    void aLiveInstanceIsInMaintenanceIfTheBackupHasThatOfItsHost() {
        byte[] without = center.backup();
        new HostMaintenances(center.store, center.local.clock).begin(ADMIN, ConfigCenter.STAGE, "127.0.0.1", "");
        byte[] with = center.backup();
        catalog.register(ADMIN, KEY, leased(InstanceStatus.UP));

        center.restore(without);
        assertThat(status()).hasValue(InstanceStatus.UP);
        center.restore(with);
        assertThat(status()).hasValue(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void aFailureAtAnotherAddressIsNotKept() {
        register(1, InstanceStatus.UP);
        byte[] backup = center.backup();
        register(2, InstanceStatus.DOWN);

        center.restore(backup);

        assertThat(status()).hasValue(InstanceStatus.UP);
    }

    @Test
    void aFailureFromAnEarlierBackupIsNotKept() {
        register(1, InstanceStatus.DOWN);
        byte[] earlier = center.backup();
        register(1, InstanceStatus.UP);
        byte[] later = center.backup();

        center.restore(earlier);
        center.restore(later);

        assertThat(status()).hasValue(InstanceStatus.UP);
    }

    /** Registers a persistent instance. */
    private void register(int port, InstanceStatus status, Check... checks) {
        center.local.clock.advance(Duration.ofSeconds(1));
        catalog.register(ADMIN, KEY, new Registration(endpoint(port), null, status, Traits.NONE, List.of(checks)));
    }

    private static Registration leased(InstanceStatus status) {
        return new Registration(endpoint(1), TTL, status, Traits.NONE, List.of());
    }

    private static Endpoint endpoint(int port) {
        return new Endpoint("127.0.0.1", port, false, Map.of());
    }

    private Optional<InstanceStatus> status() {
        return new RegistryView(center.store.view()).findInstance(KEY).map(RegisteredInstance::status);
    }
}
