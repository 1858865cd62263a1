package dev.roster.server.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NamespacesTest {
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final Namespaces.Label LABEL = new Namespaces.Label("shop", "S", "d");

    private final LocalStore local = new LocalStore();
    private final Namespaces namespaces = new Namespaces(local.store);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void readsTheFirstFormatOfALabel() {
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("namespace-labels/shop"),
                Value.of(HexFormat.of().parseHex("010473686f7001530164"))))));

        assertThat(namespaces.label(SHOP)).contains(LABEL);
        assertThat(namespaces.list(Callers.of(Role.READER)).names()).contains(SHOP);
    }
}
