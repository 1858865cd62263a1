package dev.roster.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.NoPeers;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.MemorySecretStore;
import dev.roster.server.fixture.Vaults;
import dev.roster.server.loglevel.LogLevelHistory;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.cause.Cause;
import dev.roster.server.rollout.cause.Causes;
import dev.roster.server.rollout.cause.Diagnosis;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CauseChangesTest {
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final ItemKey ITEM = new ItemKey(NamespaceName.DEFAULT, new ItemName("orders"));
    private static final ServiceKey ORDERS = new ServiceKey(NamespaceName.DEFAULT, new ServiceName("orders"));

    private final List<ServiceKey> services = new ArrayList<>(List.of(ORDERS));
    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final MemorySecretStore remote = new MemorySecretStore(local);
    private final SecretVault vault = Vaults.open(local).with(remote.clients);
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters, vault);
    private final RequestHistory requests = new RequestHistory(new NoPeers(), _ -> true, local.clock);
    private final ServedRequests served = new ServedRequests(local.store, requests, (_, _) -> false, new NoPeers(),
            _ -> true, local.clock);
    private final GrayReleases grays = new GrayReleases(local.store, releases,
            new ChangeSetPublisher(local.store, releases, local.clock),
            new DeliveryReports(local.store, "a", local.clock, meters), local.clock);
    private final Timeline timeline = new Timeline(local.store, new ChangeSets(local.store, local.clock), grays,
            new HostMaintenances(local.store, local.clock), new InstanceHistory(local.store, local.clock),
            new LogLevelHistory(local.store, local.clock), requests);

    @BeforeEach
    void publish() {
        releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.YAML, "a: 1", null), new Expectation.Absent());
    }

    @AfterEach
    void close() {
        local.close();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "6, 0", "240, 0"})
    void aChangeWithWhichRequestsHaveSucceededIsNotNamed(int seconds, int named) {
        serve(seconds, 1, 0);
        serve(5, 1, 9);

        assertThat(blamed()).hasSize(named);
    }

    @Test
    void aChangeDuringAnEarlierOutageIsNotBlamedForTheNext() {
        serve(10, 1, 0);
        releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.YAML, "a: 2", null), new Expectation.Version(1));
        serve(60, 2, 9);
        serve(30, 2, 0);
        releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.YAML, "a: 3", null), new Expectation.Version(2));
        serve(10, 3, 3);

        assertThat(diagnosis().message()).endsWith("began with version 3 of orders.");
    }

    @Test
    void failuresThatOutlastTheUndoHaveAnotherCause() {
        serve(10, 1, 0);
        releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.YAML, "a: 2", null), new Expectation.Version(1));
        serve(10, 2, 9);
        releases.rollBack(ADMIN, ITEM, 2L, 1, null);
        serve(20, 3, 9);

        assertThat(diagnosis().cause().kind()).isEqualTo(Cause.Kind.UNKNOWN);
    }

    @Test
    void aVersionThatArrivesLateIsNamed() {
        releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.YAML, "a: 2", null), new Expectation.Version(1));
        serve(240, 1, 0);
        serve(5, 2, 9);

        assertThat(blamed()).hasSize(1);
    }

    @Test
    void nothingTakesTheBlameForAVersionThatARestoreHasRemoved() {
        serve(20, 1, 0);
        serve(5, 2, 9);
        markRestore();

        assertThat(blamed()).isEmpty();
    }

    @Test
    void aVersionThatARestoreHasKeptIsStillNamed() {
        serve(5, 1, 0);
        releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.YAML, "a: 2", null), new Expectation.Version(1));
        serve(2, 2, 0);
        serve(5, 2, 9);
        List<TimelineEntry> before = blamed();
        markRestore();

        assertThat(blamed()).isNotEmpty().isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"2, 0, RESTORE", "1, 0, UNKNOWN", "2, 11, UNKNOWN", "2, 60, UNKNOWN"})
    void aRestoreIsNamedIfFailuresBeginWithTheVersionThatItBringsBack(long lost, int seconds, Cause.Kind kind) {
        serve(20, lost, 0);
        markRestore();
        serve(seconds, 1, 0);
        serve(5, 1, 9);

        assertThat(diagnosis().cause().kind()).isEqualTo(kind);
    }

    @Test
    void servicesThatFailWithOneRestoreAreOneIncident() {
        services.add(new ServiceKey(NamespaceName.DEFAULT, new ServiceName("billing")));
        serve(20, 2, 0);
        markRestore();
        serve(5, 1, 9);

        assertThat(diagnoses()).hasSize(2).extracting(one -> one.cause().identity())
                .containsOnly(diagnosis().cause().identity());
    }

    @Test
    void aRotationIsNamedInsteadOfTheVersionBeforeIt() {
        remote.bind(local, vault, NamespaceName.DEFAULT, null, "*", "db");
        remote.rotate(local, vault, "db", "first");
        releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.YAML, "a: '{vault}db#password'", null),
                new Expectation.Version(1));
        serve(20, 2, 0);
        remote.rotate(local, vault, "db", "second");
        serve(5, 2, 9);

        assertThat(diagnosis().cause().kind()).isEqualTo(Cause.Kind.ROTATION);
    }

    @Test
    void theRoutingItemOfAnotherServiceIsThatOfADependency() {
        ItemKey routing = new ItemKey(NamespaceName.DEFAULT, new ItemName("roster.routing.inventory"));
        serve(5, Map.of(routing.toString(), 1L), 0);

        assertThat(ApplicationScope.of(local.store.view(), ORDERS, requests).items()).containsEntry(routing,
                ApplicationScope.Relation.DEPENDENCY);
    }

    private void markRestore() {
        Outcome.await(local.store.commit(Txn.when(List.of(), new Operation.PutKey(RestoreMark.KEY,
                RestoreMark.next(local.store.view(), "backup", local.clock.instant(), 0, local.clock.instant())))));
    }

    private void serve(int seconds, long version, int errors) {
        serve(seconds, Map.of(ITEM.toString(), version), errors);
    }

    private void serve(int seconds, Map<String, Long> versions, int errors) {
        for (int second = 0; second < seconds; second++) {
            local.pass(Duration.ofSeconds(1));
            for (ServiceKey service : services) {
                served.report(ADMIN, service, new RequestReportRequest("one", null, null, versions,
                        List.of(ITEM.toString()), Duration.ofSeconds(1), errors, 0, 0, 0, List.of(9)));
            }
            requests.send();
        }
    }

    private List<TimelineEntry> blamed() {
        return new CauseChanges(local.store, timeline).blamed(diagnosis());
    }

    private Diagnosis diagnosis() {
        return diagnoses().getFirst();
    }

    private List<Diagnosis> diagnoses() {
        return new Causes(local.store, requests, new DeliveryReports(local.store, "a", local.clock, meters),
                new InstanceHistory(local.store, local.clock), new LostConnections(local.clock), local.clock).all();
    }
}
