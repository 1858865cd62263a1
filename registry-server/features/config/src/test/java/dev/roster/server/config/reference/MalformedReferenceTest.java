package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.format.DocumentFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MalformedReferenceTest extends ReferenceFixture {
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final ItemKey ITEM = new ItemKey(SHOP, ORDERS.name());

    @ParameterizedTest
    @ValueSource(strings = {"{vault}orders/db#", "{vault}orders/../db#password", "jdbc:x?p={vault}orders/db#password"})
    void oneFromBeforeTheBindingFailsUntilItIsCorrected(String value) {
        publishAndBind(value);
        long revision = local.revision();
        poll();
        poller().round();

        assertThat(local.revision()).as("later polls, also of a new leader").isEqualTo(revision);
        assertThat(failing()).isEqualTo(stores.references(ADMIN, SHOP, ITEM.name(), revision)).singleElement()
                .satisfies(status -> {
                    assertThat(status.state()).isEqualTo(ReferenceStatus.State.UNRESOLVED);
                    assertThat(status.failure().message()).contains("Line 2 of item orders", "malformed");
                });
        assertThat(stores.list(ADMIN, SHOP).getFirst().secrets()).isZero();
        assertThat(stores.references(ADMIN, SHOP, new ItemName("order"), revision)).isEmpty();

        publish(ADMIN, ITEM, DocumentFormat.PROPERTIES, LOGIN);
        assertThat(failing()).isEmpty();
        poll();
        assertThat(StoreState.of(local.store.view(), SHOP, "vault").failures()).isEmpty();
    }

    @Test
    void oneWithoutAFieldIsNotFound() {
        publishAndBind("{vault}orders/db");

        assertThat(failing()).extracting(status -> status.failure().cause())
                .containsExactly(StoreFailure.Cause.NOT_FOUND);
    }

    @Test
    void oneForAnotherStoreIsNoFailureOfThisOne() {
        publishAndBind("{aws}orders/db#");

        assertThat(failing()).isEmpty();
    }

    @Test
    void referencesToARemovedStoreAreStillRejected() {
        publishAndBind("{vault}orders/db#");
        stores.remove(ADMIN, SHOP, "vault");

        assertThatThrownBy(() -> publish(ADMIN, ITEM, DocumentFormat.PROPERTIES, LOGIN))
                .hasMessageContaining("has no secret store vault");
    }

    private void publishAndBind(String value) {
        publishEarlier(ITEM, "a=1\npassword=" + value);
        remote.bind(local, vault, SHOP, null, "orders*", "orders/*");
        poll();
    }

    private List<ReferenceStatus> failing() {
        return new ReferenceStatuses(local.store.view()).failing(SHOP);
    }
}
