package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RegisteredIdsTest {

    /** The records are empty, so decoding one fails. */
    @Test
    void findsTheIdsOfReadableServicesWithoutDecodingInstances() {
        try (LocalStore local = new LocalStore()) {
            for (String key : List.of("default/orders!", "default/orders!a", "default/orders!b", "default/stock!c",
                    "other/orders!d")) {
                Outcome.await(
                        local.store.commit(Txn.when(List.of(), new PutKey(Key.of("registry/" + key), Value.EMPTY))));
            }

            assertThat(new DeliveryConfiguration().registeredIds(local.store).find(
                    Callers.reading(Kind.SERVICES, "orders"), NamespaceName.DEFAULT, Set.of("a", "c", "d", "typo")))
                    .containsExactly("a");
        }
    }
}
