package dev.roster.server.config.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MaskedRecordTest {

    private static final ItemKey ORDERS = new ItemKey(NamespaceName.DEFAULT, new ItemName("orders"));

    @Test
    void anotherMemberCountsTheClientsThatMayNotReadSecrets() {
        try (LocalStore local = new LocalStore()) {
            Caller caller = Callers.of(Role.EDITOR);
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            DeliveryReports one = new DeliveryReports(local.store, "one", local.clock, meters);
            DeliveryReports two = new DeliveryReports(local.store, "two", local.clock, meters);
            one.add(caller, new ClientReport(NamespaceName.DEFAULT, new ClientName("a"), "shop", true,
                    List.of(new ClientReport.ItemReport(ORDERS.name(), 1, 1, List.of()))));

            new SharedReports(local.store, one, "one", new Random(1), () -> false, meters).tick();

            assertThat(new ItemClients(local.store, two).withoutSecrets(caller, ORDERS))
                    .containsExactly(Map.entry("shop", 1));
            assertThat(local.store.view().find(Key.of("config/delivery-masked/default/orders/one")).orElseThrow()
                    .value().toBytes())
                    .as("format 1").isEqualTo(HexFormat.of().parseHex("01010473686f7002"));
        }
    }
}
