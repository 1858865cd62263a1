package dev.roster.server.config.delivery;

import static dev.roster.server.config.delivery.DeliveryState.IN_EFFECT;
import static dev.roster.server.config.delivery.DeliveryState.NEEDS_RESTART;
import static dev.roster.server.config.delivery.DeliveryState.NOT_USED;
import static dev.roster.server.config.delivery.DeliveryState.OVERRIDDEN;
import static dev.roster.server.config.delivery.DeliveryState.REJECTED;
import static dev.roster.server.config.delivery.DeliveryState.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.PropertyStates.Property;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Property states and registry ids, on the member that gets the reports and on another. */
class PropertyStatesTest {
    private static final Caller APPLICATION = Callers.of(Role.APPLICATION);
    private static final ItemKey ORDERS = new ItemKey(NamespaceName.DEFAULT, new ItemName("orders"));
    private static final Key SUMMARY = SummaryRecord.key(ORDERS, "one");

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Set<String> down = new HashSet<>();
    private final DeliveryReports one = new DeliveryReports(local.store, "one",
            (_, service, instance, _) -> new ClientHealth.Standing(
                    down.contains(service + "/" + instance) ? ClientHealth.State.UNHEALTHY : ClientHealth.State.SERVING,
                    Instant.EPOCH),
            local.clock, meters);
    private final SharedReports shared = new SharedReports(local.store, one, "one", new Random(7), () -> false, meters);
    private final DeliveryReports two = new DeliveryReports(local.store, "two", local.clock, new SimpleMeterRegistry());

    @BeforeEach
    void publishTwoVersions() {
        ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters);
        Caller editor = Callers.of(Role.EDITOR);
        releases.publish(editor, ORDERS, new Publication(DocumentFormat.TEXT, "x", null), new Expectation.Absent());
        releases.publish(editor, ORDERS, new Publication(DocumentFormat.TEXT, "y", null), new Expectation.Version(1));
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void everyMemberCountsOnlyClientsThatHaveTriedTheVersionAsApplied() {
        report("a", property("level", IN_EFFECT, 2));
        report("b", property("level", IN_EFFECT, 2), property("url", NEEDS_RESTART, 1));
        report("c", property("port", OVERRIDDEN, 0), property("size", OVERRIDDEN, 2));
        report("d", property("port", OVERRIDDEN, 1));
        report("e", property("x", UNKNOWN, 2));
        report("f", property("y", NOT_USED, 2));
        report("g", property("limit", REJECTED, 2));
        one.add(APPLICATION, report("h", PropertyStates.NOT_REPORTED));
        shared.tick();

        Adoption adoption = two.adoption(APPLICATION, ORDERS);

        StateCounts states = new StateCounts(1, 2, 1, 1, 1, 2, 0, 1);
        assertThat(adoption).isEqualTo(one.adoption(APPLICATION, ORDERS));
        assertThat(adoption.of(2)).isEqualTo(new Count(2, 8, 5, 8, 1, 0, states));
        assertThat(states.loaded(adoption.applied())).isEqualTo(1);
        assertThat(adoption.pending()).extracting(Client::id).containsExactly("g:80", "b:80", "c:80");
        for (DeliveryReports member : List.of(one, two)) {
            assertThat(new ItemAdoptions(local.store, member).all(APPLICATION, NamespaceName.DEFAULT)).singleElement()
                    .satisfies(item -> {
                        assertThat(item.well()).isEqualTo(5);
                        assertThat(item.states()).isEqualTo(states);
                        assertThat(item.stateExample()).isEqualTo(adoption.pending().get(1));
                    });
            assertThat(clients(member, "B:8")).extracting(client -> client.client().value())
                    .containsExactly("orders:b");
        }
    }

    @Test
    void anOlderMemberDoesNotCountAWaitingClientAsApplied() {
        report("a", property("url", NEEDS_RESTART, 2));
        shared.tick();

        assertThat(SummaryRecord.read(ORDERS.name(), local.store.view().find(SUMMARY).orElseThrow()).versions())
                .containsExactly(new Count(2, 1, 0, 1, 0, 0));
    }

    @Test
    void ignoresStatesThatADowngradedMemberLeftBehind() {
        report("a", property("level", IN_EFFECT, 2));
        shared.tick();

        Outcome.await(local.store.commit(Txn.of(new PutKey(SUMMARY,
                SummaryRecord.write(new DeliverySummary(3, List.of(new Count(2, 3, 3, 3, 0, 0)), List.of()))))));

        assertThat(two.count(ORDERS, 2).states()).isEqualTo(StateCounts.NONE);
    }

    @Test
    void sharesAChangeOfStatesAloneAndRemovesThemWithTheSummary() {
        one.add(APPLICATION, report("a", PropertyStates.NOT_REPORTED));
        shared.tick();
        report("a", property("level", IN_EFFECT, 2));
        shared.tick();
        assertThat(two.count(ORDERS, 2).states().inEffect()).isEqualTo(1);

        local.clock.advance(DeliveryReports.LIFETIME.plusSeconds(1));
        shared.tick();

        assertThat(local.store.view().find(StatesRecord.key(SUMMARY))).isEmpty();
    }

    @Test
    void keepsStatesAndTotalsWhenListsAreCut() {
        PropertyStates large = PropertyStates.of(IntStream.range(0, 100)
                .mapToObj(i -> new Property("p" + i, NEEDS_RESTART, "b".repeat(500), 2)).toList());
        IntStream.range(0, 200).forEach(i -> one.add(APPLICATION, report("c" + i, large)));
        shared.tick();

        List<PropertyStates> kept = clients(one, "").stream().map(client -> client.report().properties()).toList();

        assertThat(kept.stream().mapToInt(PropertyStates::size).sum())
                .isBetween(ReportBudget.MAX_PROPERTY_CHARACTERS - 1_000, ReportBudget.MAX_PROPERTY_CHARACTERS);
        assertThat(kept).contains(new PropertyStates(NEEDS_RESTART, 2, 0, 100, List.of()));
        assertThat(two.count(ORDERS, 2).states().needsRestart()).isEqualTo(200);
        assertThat(local.store.view().find(StatesRecord.key(SUMMARY)).orElseThrow().value().size())
                .isLessThan(DeliverySummary.MAX_SHARED_PROPERTY_CHARACTERS);

        local.clock.advance(DeliveryReports.LIFETIME.plusSeconds(1));
        one.add(APPLICATION, report("late", large));
        assertThat(clients(one, "late").getFirst().report().properties()).isEqualTo(large);
    }

    @Test
    void measuresClientsByState() {
        report("a", property("url", NEEDS_RESTART, 2));
        report("b", property("url", NEEDS_RESTART, 2));
        report("b");

        assertThat(gauge("needs_restart")).isEqualTo(1);
        assertThat(gauge("in_effect")).isEqualTo(1);
        local.clock.advance(DeliveryReports.LIFETIME.plusSeconds(1));
        assertThat(gauge("needs_restart")).isZero();
    }

    @Test
    void findsHealthByTheReportedServiceAndInstance() {
        report("a");
        down.add("shop/a:80");

        assertThat(one.count(ORDERS, 2).unhealthy()).isEqualTo(1);
    }

    @Test
    void leavesOutAServiceThatTheCallerMayNotRegister() {
        Rights rights = Rights.of(Role.NONE, Map.of(NamespaceName.DEFAULT, List.of(
                new Grant(Role.APPLICATION, Kind.SERVICES, "orders"), new Grant(Role.READER, Kind.ITEMS, "orders"))));
        Caller other = new Caller("orders", rights, Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0);

        one.add(other, report("a", PropertyStates.NOT_REPORTED));

        assertThat(clients(one, "").getFirst().service()).isNull();
    }

    /** Bytes that members have written: a change of them needs a new version of the record. */
    @Test
    void writesStatesAsEver() {
        DeliverySummary summary = new DeliverySummary(1,
                List.of(new Count(2, 1, 0, 1, 0, 0, new StateCounts(1, 2, 3, 4, 5, 6, 7, 8))),
                List.of(new Client(new ClientName("a"), null, new ItemReport(ORDERS.name(), 2, 2, List.of(),
                        PropertyStates.of(List.of(new Property("p", NEEDS_RESTART, "b", 2)))), Instant.EPOCH, "s",
                        "i", true)));
        String state = "0d4e454544535f52455354415254";

        assertThat(HexFormat.of().formatHex(StatesRecord.write(summary).toBytes()))
                .isEqualTo("01020406080a0c0e10" + "010173010169" + state + "04000201" + "0170" + state + "01016204");
    }

    private double gauge(String state) {
        return meters.get("roster.config.clients").tag("state", state).gauge().value();
    }

    private List<Client> clients(DeliveryReports member, String contains) {
        return new ItemClients(local.store, member).list(APPLICATION, ORDERS, contains, null, 1000).named();
    }

    private void report(String host, Property... properties) {
        one.add(APPLICATION, report(host, PropertyStates.of(List.of(properties))));
    }

    private static ClientReport report(String host, PropertyStates states) {
        return new ClientReport(NamespaceName.DEFAULT, new ClientName("orders:" + host), "orders", true,
                List.of(new ItemReport(ORDERS.name(), 2, 2, List.of(), states)), "shop", host + ":80");
    }

    private static Property property(String name, DeliveryState state, long version) {
        return new Property(name, state, "detail", version);
    }
}
