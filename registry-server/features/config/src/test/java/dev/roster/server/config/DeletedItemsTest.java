package dev.roster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeletedItemsTest {
    private static final Duration RESTORABLE = Duration.ofDays(30);
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final ItemKey ORDERS = item("orders");

    private final LocalStore local = new LocalStore();
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry());
    private final DeletedItems removal = new DeletedItems(local.store, RESTORABLE, local.clock);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void nothingNamesAnItemAfterItsTime() {
        publish(ORDERS);
        publish(item("orders-prod"));
        new ItemNotes(local.store).set(ADMIN, ORDERS, 0, new ItemDetails(new TreeMap<>(), "team", null, 0));
        releases.delete(ADMIN, ORDERS, 1L);
        List<String> others = keys().stream().filter(key -> key.contains("orders-prod")).toList();

        pass(RESTORABLE.minusHours(1));
        releases.undelete(ADMIN, ORDERS, 2L, null);
        releases.delete(ADMIN, ORDERS, 3L);
        pass(RESTORABLE.minusHours(1));
        assertThat(releases.getVersion(ADMIN, ORDERS, 1).content()).isEqualTo("a: 1");

        pass(Duration.ofHours(2));

        assertThat(keys()).filteredOn(key -> key.contains("orders")).isEqualTo(others);
        assertThatThrownBy(() -> releases.undelete(ADMIN, ORDERS, 4L, null))
                .isInstanceOf(ConfigException.ItemNotFoundException.class);
        assertThat(publish(ORDERS)).as("no number is used twice").isEqualTo(5);
        assertThat(publish(item("billing"))).isEqualTo(1);
    }

    @Test
    void theTimeOfEarlierDeletionsStartsWithTheFirstRound() {
        publish(ORDERS);
        releases.delete(ADMIN, ORDERS, 1L);
        local.clock.advance(RESTORABLE.multipliedBy(3));

        pass(RESTORABLE.minusHours(1));
        assertThat(keys()).contains("config/deleted/default/orders");

        pass(Duration.ofHours(2));
        assertThat(keys()).noneMatch(key -> key.contains("orders"));
    }

    @Test
    void writesItsRecordsInFormatOne() {
        publish(ORDERS);
        releases.delete(ADMIN, ORDERS, 1L);
        pass(RESTORABLE.plusHours(1));

        assertThat(local.store.view().read(KeyRange.prefix("config/version-floors/"), 2).keys()).singleElement()
                .satisfies(stored -> assertThat(
                        stored.key().utf8() + " " + HexFormat.of().formatHex(stored.value().toBytes()))
                        .isEqualTo("config/version-floors/default/1c16 0104"));
        assertThat(local.store.view().find(Key.of("cluster/removing-since")).orElseThrow().value().toBytes())
                .asHexString().isEqualTo("0180BBEF970D00");
    }

    private void pass(Duration time) {
        removal.round();
        local.clock.advance(time);
        removal.round();
    }

    private long publish(ItemKey item) {
        return releases.publish(ADMIN, item, new Publication(DocumentFormat.YAML, "a: 1", null),
                new ItemChange.Expectation.Absent()).release().entry().version();
    }

    private List<String> keys() {
        return local.store.view().read(KeyRange.ALL, Integer.MAX_VALUE).keys().stream()
                .map(stored -> stored.key().utf8()).toList();
    }

    private static ItemKey item(String name) {
        return new ItemKey(NamespaceName.DEFAULT, new ItemName(name));
    }
}
