package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.SelfReport.Component;
import dev.roster.server.registry.SelfReport.Health;
import dev.roster.server.registry.SelfReport.Imports;
import dev.roster.server.registry.SelfReport.Item;
import dev.roster.server.registry.SelfReport.Lookups;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SelfReportsTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final ServiceName ORDERS = new ServiceName("orders");
    private static final InstanceKey A = new InstanceKey(new ServiceKey(NamespaceName.DEFAULT, ORDERS),
            new InstanceId("a"));
    private static final Key KEY = Key.of("registry-details/default/orders!a");
    private static final SelfReport REPORT = new SelfReport(health("refused"),
            new Lookups(List.of(new ServiceName("billing"), ORDERS), 1),
            new Imports("c", List.of(new Item(NamespaceName.DEFAULT, "orders")), 0));

    private final LocalStore local = new LocalStore();
    private final Random random = new Random(1);
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, random);
    private final SelfReports reports = new SelfReports(local.store, local.clock);

    @AfterEach
    void close() {
        local.close();
    }

    private static Health health(String reason) {
        return new Health("DOWN", null, List.of(new Component("db", "DOWN", reason, false)), 0);
    }

    private static Registration started(String time) {
        return new Registration("127.0.0.1", 80, false, Duration.ofSeconds(30), null, Map.of("start-time", time));
    }

    @Test
    void writesNothingWhileNothingChangesAndEndsWithTheInstance() {
        catalog.register(EDITOR, A, started("1"));
        reports.put(EDITOR, A, REPORT);
        var revision = local.revision();

        reports.put(EDITOR, A, REPORT);

        assertThat(local.revision()).isEqualTo(revision);
        assertThat(reports.find(EDITOR, A).orElseThrow().report()).isEqualTo(REPORT);
        assertThat(local.store.view().find(KEY)).isPresent();

        catalog.deregister(EDITOR, A);

        assertThat(local.leases()).isZero();
        assertThat(local.store.view().find(KEY)).isEmpty();
        assertThatThrownBy(() -> reports.put(EDITOR, A, REPORT)).isInstanceOf(InstanceNotFoundException.class);
    }

    @Test
    void isNotShownForASuccessorThatTakesOverTheLease() {
        catalog.register(EDITOR, A, started("1"));
        reports.put(EDITOR, A, REPORT);
        catalog.register(EDITOR, A, started("1"));
        assertThat(reports.find(EDITOR, A)).isPresent();

        catalog.register(EDITOR, A, started("2"));

        assertThat(reports.find(EDITOR, A)).isEmpty();
        reports.put(EDITOR, A, REPORT);
        assertThat(reports.find(EDITOR, A)).isPresent();
    }

    @Test
    void showsAReaderOfOneServiceNoReasonAndNoOtherName() {
        catalog.register(EDITOR, A, started("1"));
        reports.put(EDITOR, A, REPORT);

        assertThat(reports.find(Callers.reading(AccessScope.Kind.SERVICES, "orders"), A).orElseThrow().report())
                .isEqualTo(new SelfReport(health(null), new Lookups(List.of(ORDERS), 2),
                        new Imports("c", List.of(), 1)));
    }

    @Test
    void rejectsAPersistentInstanceWhoseReportWouldNeverEnd() {
        catalog.register(EDITOR, A, new Registration("127.0.0.1", 80, false, null, null, Map.of()));

        assertThatThrownBy(() -> reports.put(EDITOR, A, REPORT)).isInstanceOf(InvalidArgumentException.class);
    }

    @Test
    void writesTheBytesOfVersion1() {
        SelfReportRecord record = new SelfReportRecord(Instant.EPOCH, "1", REPORT);

        assertThat(HexFormat.of().formatHex(record.write().toBytes()))
                .isEqualTo("0100000101310104444f574e000102646204444f574e010772656675736564000001020762696c6c696e67"
                        + "066f726465727302010163010764656661756c74066f726465727300");
        assertThat(SelfReportRecord.read(record.write())).isEqualTo(record);
    }
}
