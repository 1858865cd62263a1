package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpiredCheckReportsTest {
    private static final Caller CALLER = Callers.of(Role.APPLICATION);
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Check CHECK = new Check(new CheckId("alive"), new CheckMethod.Report(TTL), CheckStatus.PASSING,
            null);
    private static final InstanceKey KEY = new InstanceKey(
            new ServiceKey(NamespaceName.DEFAULT, new ServiceName("orders")), new InstanceId("host:80"));

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final InstanceHealth health = new InstanceHealth(local.store, local.clock, new Random(2));
    private boolean leads = true;
    private int recorded;
    private final ExpiredCheckReports lapsed = new ExpiredCheckReports(local.store, health, () -> leads,
            () -> recorded++);

    @BeforeEach
    void registerAndReport() {
        register();
        report();
    }

    @AfterEach
    void close() {
        lapsed.close();
        local.close();
    }

    @Test
    void recordsALapseAtTheNextTickAndOnlyOnce() {
        local.pass(TTL.minusSeconds(1));
        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.UP);

        local.pass(Duration.ofSeconds(1));
        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.DOWN);
        lapsed.tick();
        assertThat(recorded).isOne();
    }

    @Test
    void needsTicksUntilTheLastExpiryIsRecorded() {
        assertThat(lapsed.hasReports()).isTrue();
        local.pass(TTL);
        assertThat(lapsed.hasReports()).isTrue();
        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.DOWN);
        lapsed.tick();
        assertThat(lapsed.hasReports()).isFalse();
    }

    @Test
    void recordsWhatTheLeaderBeforeHasLeft() {
        leads = false;
        local.pass(TTL);
        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.UP);

        leads = true;
        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.DOWN);
    }

    @Test
    void sparesAnInstanceThatWasRegisteredAfterTheLapse() {
        local.pass(TTL);
        catalog.deregister(CALLER, KEY);
        register();

        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void sparesAnInstanceWhoseReportOvertakesTheRecord() {
        Store overtaken = new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<TxnResult> commit(Txn txn) {
                report();
                return super.commit(txn);
            }
        };
        local.pass(TTL);

        assertThat(new InstanceHealth(overtaken, local.clock, new Random(3)).expire(KEY, CHECK).join()).isFalse();
        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void takesAReportThatTheRecordHasOvertaken() {
        Store overtaken = new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<TxnResult> commit(Txn txn) {
                lapsed.tick();
                return super.commit(txn);
            }
        };
        local.pass(TTL);

        new InstanceHealth(overtaken, local.clock, new Random(3)).report(CALLER, KEY, CHECK.id(), CheckStatus.PASSING,
                "");

        assertThat(recorded).isOne();
        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void goesOnAfterACompaction() {
        Outcome.await(local.store.compact(new Compact(new Revision(local.revision()))));
        lapsed.tick();
        local.pass(TTL);

        assertThat(statusAfterTick()).isEqualTo(InstanceStatus.DOWN);
    }

    private void register() {
        catalog.register(CALLER, KEY, new Registration(new Endpoint("host", 80, false, Map.of()),
                Duration.ofMinutes(1), InstanceStatus.UP, Traits.NONE, List.of(CHECK)));
    }

    private void report() {
        health.report(CALLER, KEY, CHECK.id(), CheckStatus.PASSING, "");
    }

    private InstanceStatus statusAfterTick() {
        lapsed.tick();
        return catalog.getInstance(CALLER, KEY).status();
    }
}
