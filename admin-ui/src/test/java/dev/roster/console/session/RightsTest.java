package dev.roster.console.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Identity;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class RightsTest {
    private static final Rights EVE = Rights.of(new Identity("eve", Role.EDITOR, null,
            List.of(new NamespaceGrants("shop", List.of(new Grant(Role.EDITOR, Kind.ITEMS, "orders-*"),
                    new Grant(Role.READER, Kind.SERVICES, null))),
                    new NamespaceGrants("stock", List.of(new Grant(Role.READER))))));

    @Test
    void coverNamesAndBeginningsOfNames() {
        assertThat(EVE.may(Role.EDITOR, "shop", Kind.ITEMS, "orders-eu")).isTrue();
        assertThat(EVE.may(Role.EDITOR, "shop", Kind.ITEMS, "orders")).isFalse();
        assertThat(EVE.may(Role.READER, "shop", Kind.SERVICES, "anything")).isTrue();
        assertThat(EVE.may(Role.EDITOR, "stock", Kind.ITEMS, "orders-eu")).isFalse();
        assertThat(EVE.may(Role.READER, "stock", Kind.KEYS, "lock")).isTrue();
    }

    @Test
    void tellWhetherThereIsAnythingOfAKind() {
        assertThat(EVE.maySome(Role.EDITOR, "shop", Kind.ITEMS)).isTrue();
        assertThat(EVE.maySome(Role.READER, "shop", Kind.KEYS)).isFalse();
        assertThat(EVE.may(Role.READER, "shop")).as("the namespace as a whole").isFalse();
        assertThat(EVE.enter("shop")).isTrue();
        assertThat(EVE.enter("default")).isFalse();
    }

    @Test
    void nameWhatIsMissing() {
        assertThatExceptionOfType(MissingRightException.class)
                .isThrownBy(() -> EVE.require(Role.EDITOR, "shop", Kind.ITEMS, "stock")).satisfies(e -> {
                    assertThat(e.needed()).isEqualTo(new Grant(Role.EDITOR, Kind.ITEMS, "stock"));
                    assertThat(e.namespace()).isEqualTo("shop");
                });
        assertThatExceptionOfType(MissingRightException.class).isThrownBy(() -> EVE.requireEverywhere(Role.READER))
                .satisfies(e -> assertThat(e.namespace()).isNull());
    }

    @Test
    void areLimitedForAToken() {
        assertThat(EVE.atMost(Role.READER, "shop").grants()).containsExactly(
                new Grant(Role.READER, Kind.ITEMS, "orders-*"), new Grant(Role.READER, Kind.SERVICES, null));
        assertThat(EVE.atMost(Role.ADMIN, "default").grants()).isEmpty();
        assertThat(Rights.of(Role.ADMIN).atMost(Role.EDITOR, "shop").grants()).containsExactly(new Grant(Role.EDITOR));
    }

    @Test
    void readsTheEscapesInGrantsOnKeys() {
        Rights rights = new Rights(Role.READER, Role.NONE, List.of(new NamespaceGrants("shop",
                List.of(new Grant(Role.READER, Kind.KV, "/%C3%A9%20+/*"), new Grant(Role.READER, Kind.KV, "a%2A")))));

        assertThat(List.of("/é +/x", "/é  /x", "a*", "ab"))
                .filteredOn(key -> rights.may(Role.READER, "shop", Kind.KV, key))
                .containsExactly("/é +/x", "a*");
    }
}
