package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.AdoptionPage;
import dev.roster.server.config.delivery.AdoptionQuery;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.DeliverySummary;
import dev.roster.server.config.delivery.ItemAdoption;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.delivery.SharedReports;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.Publication;
import dev.roster.server.config.delivery.AdoptionQuery.Order;
import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.ItemAdoption.Status;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two members: what applications say to one, the other knows as well. */
class ItemAdoptionsTest {
    private static final Caller READER = Callers.of(Role.READER);
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final BindingError ERROR = new BindingError("orders.limit", "no number");

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters);
    private final DeliveryReports one = new DeliveryReports(local.store, "one", local.clock, meters);
    private final DeliveryReports two = new DeliveryReports(local.store, "two", local.clock, new SimpleMeterRegistry());
    private final SharedReports told = new SharedReports(local.store, two, "two", new Random(7), () -> false, meters);
    private final ItemAdoptions adoptions = new ItemAdoptions(local.store, one);
    private final ItemClients clients = new ItemClients(local.store, one);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void whatNeedsSomebodyComesFirst() {
        List.of("applied", "failed", "late", "unused").forEach(item -> publish(item, new Expectation.Absent()));
        publish("late", new Expectation.Version(1));
        report(one, "a", item("applied", 1, 1), item("failed", 1, 1), item("late", 1, 1));
        report(two, "b", item("failed", 1, 0, ERROR), item("late", 2, 2), item("never", 1, 1));
        told.tick();

        AdoptionPage page = list("", Map.of(), null, Order.NEED, 0);

        assertThat(page.items()).extracting(found -> found.item().name().value()).containsExactly("failed", "late",
                "applied", "unused");
        assertThat(page.items()).extracting(ItemAdoption::status).containsExactly(Status.FAILED, Status.CHANGING,
                Status.APPLIED, Status.UNUSED);
        ItemAdoption failed = page.items().getFirst();
        assertThat(failed.clients()).isEqualTo(2);
        assertThat(failed.well()).isEqualTo(1);
        assertThat(failed.failed()).isEqualTo(1);
        assertThat(failed.example()).isNotNull().satisfies(client -> {
            assertThat(client.client().value()).isEqualTo("b");
            assertThat(client.report().errors()).containsExactly(ERROR);
        });
        assertThat(page.counts()).containsExactlyInAnyOrderEntriesOf(
                Map.of(Status.FAILED, 1, Status.CHANGING, 1, Status.APPLIED, 1, Status.UNUSED, 1));
        assertThat(page.complete()).isTrue();
        assertThat(list("", Map.of(), Status.FAILED, Order.NEED, 0).items()).containsExactly(failed);
        assertThat(list("", Map.of(), null, Order.CLIENTS, 1).items().getFirst().item().name().value())
                .isEqualTo("late");
    }

    @Test
    void findsItemsByWhatIsSaidOfThem() {
        List.of("a", "b", "orders").forEach(item -> publish(item, new Expectation.Absent()));
        describe("a", Map.of("team", "shop"), "ORDERS-lead");
        describe("b", Map.of("team", "shop", "tier", "orders"), null);

        assertThat(names(list("Orders", Map.of(), null, Order.NAME, 0))).containsExactly("a", "b", "orders");
        assertThat(names(list("team=SHOP", Map.of(), null, Order.NAME, 0))).containsExactly("a", "b");
        assertThat(names(list("", Map.of("team", "shop", "tier", "orders"), null, Order.NAME, 0))).containsExactly("b");
        assertThat(names(list("", Map.of(), Status.FAILED, Order.NAME, 0))).isEmpty();
        assertThat(list("", Map.of(), null, Order.NAME, 0).labels()).extracting(AdoptionPage.LabelUse::items)
                .containsExactly(2, 1);
    }

    @Test
    void leavesOutWhatTheCallerMayNotRead() {
        publish("orders", new Expectation.Absent());

        assertThatThrownBy(() -> adoptions.list(Callers.of(Role.NONE), NamespaceName.DEFAULT,
                new AdoptionQuery("", Map.of(), null, Order.NEED, 0, 5)))
                .hasMessageContaining("reader");
    }

    @Test
    void namesApplicationsThatAreWellToo() {
        publish("orders", new Expectation.Absent());
        report(one, "c", item("orders", 1, 1));
        report(two, "b", item("orders", 1, 1));
        report(two, "d", item("orders", 1, 0, ERROR));
        report(one, "moved", item("orders", 0, 0));
        report(two, "moved", item("orders", 1, 1));
        told.tick();

        ItemClients.Named all = clients("", null);

        assertThat(all.named()).extracting(client -> client.client().value()).containsExactly("d", "b", "c", "moved");
        assertThat(all.complete()).isTrue();
        assertThat(clients("B", null).named()).hasSize(1);
        assertThat(clients("", 0L).named()).hasSize(2);
        assertThat(one.adoption(READER, key("orders")).pending()).extracting(client -> client.client().value())
                .as("those that are well are not pending").containsExactly("d", "moved");
    }

    @Test
    void saysThatOtherMembersNameOnlySome() {
        publish("orders", new Expectation.Absent());
        IntStream.range(0, 40).forEach(i -> report(two, "client-" + (10 + i), item("orders", 1, 1)));
        told.tick();

        ItemClients.Named named = clients("", null);

        assertThat(named.clients()).isEqualTo(40);
        assertThat(named.named()).hasSize(DeliverySummary.MAX_SHARED_NAMES);
        assertThat(named.named().getFirst().client().value()).isEqualTo("client-10");
        assertThat(named.complete()).isFalse();
    }

    @Test
    void refusesWhatIsOutOfRange() {
        assertThatThrownBy(() -> list("x".repeat(201), Map.of(), null, Order.NEED, 0))
                .isInstanceOf(InvalidArgumentException.class);
        assertThatThrownBy(() -> list("", Map.of(), null, Order.NEED, -1)).isInstanceOf(InvalidArgumentException.class);
        assertThatThrownBy(() -> clients.list(READER, key("orders"), "", null, 0))
                .isInstanceOf(InvalidArgumentException.class);
    }

    private AdoptionPage list(String contains, Map<String, String> labels, @Nullable Status status, Order order,
            int offset) {
        return adoptions.list(READER, NamespaceName.DEFAULT,
                new AdoptionQuery(contains, labels, status, order, offset, 100));
    }

    private static List<String> names(AdoptionPage page) {
        return page.items().stream().map(one -> one.item().name().value()).toList();
    }

    private ItemClients.Named clients(String contains, @Nullable Long version) {
        return clients.list(READER, key("orders"), contains, version, 100);
    }

    private void describe(String item, Map<String, String> labels, @Nullable String owner) {
        new ItemNotes(local.store).set(EDITOR, key(item), 0, new ItemDetails(new TreeMap<>(labels), owner, null, 0));
    }

    private static ItemKey key(String item) {
        return new ItemKey(NamespaceName.DEFAULT, new ItemName(item));
    }

    private static void report(DeliveryReports member, String client, ItemReport... items) {
        member.add(Callers.of(Role.APPLICATION),
                new ClientReport(NamespaceName.DEFAULT, new ClientName(client), "shop", true, List.of(items)));
    }

    private static ItemReport item(String name, long fetched, long applied, BindingError... errors) {
        return new ItemReport(new ItemName(name), fetched, applied, List.of(errors));
    }

    private void publish(String item, Expectation expected) {
        releases.publish(EDITOR, key(item), new Publication(DocumentFormat.TEXT, "x", null), expected);
    }
}
