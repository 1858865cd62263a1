package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a promotion takes from the source, and what it keeps in the target. */
class PromotionRulesApiTest extends NamespaceTest {

    @Test
    void aPromotionCarriesLookupLabels() {
        User stage = admin().in(namespace + "-stage");
        stage.publish("shared", "properties", "a=1\n");
        stage.ok("PUT", "/configs/shared/details", "{'labels': {'apollo/public': 'true', 'tier': 'test'}}");

        promote(admin(), "'items': ['shared']");

        assertThat(admin().read("/configs/shared/details").get("labels").propertyNames())
                .containsExactly("apollo/public");
    }

    @Test
    void aPromotionWithoutTheRightToSecretsKeepsTheTargets() {
        admin().in(namespace + "-stage").publish("orders", "properties", "a=2\npassword=test\n");
        admin().publish("orders", "properties", "a=1\npassword={secret}real\nkey={secret}also\n");

        promote(user("ann", "editor", false), "'items': ['orders']");

        assertThat(user("reader", "reader", true).content("orders")).contains("a=2", "password=real", "key=also");
    }

    @Test
    void aPromotionEnablesNoKilledFlagUnasked() {
        admin().in(namespace + "-stage").publish("roster.flags.orders", "json", flags("ENABLED", "DISABLED"));
        admin().publish("roster.flags.orders", "json", flags("DISABLED", "ENABLED"));

        promote(admin(), "'items': ['roster.flags.orders']");

        assertThat(List.of(evaluated("a"), evaluated("b"))).containsOnly("DISABLED");
        promote(admin(), "'items': ['roster.flags.orders'], 'enableFlags': true");
        assertThat(evaluated("a")).isEqualTo("STATIC");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPromotionDoesNotUncoverAKilledFlagInTheSharedSet(boolean sourceHasSet) {
        User stage = admin().in(namespace + "-stage");
        stage.publish(sourceHasSet ? "roster.flags.orders" : "orders", "json", "{'flags': {}}");
        admin().publish("roster.flags.application", "json", flags("ENABLED", "ENABLED"));
        admin().publish("roster.flags.orders", "json", flags("DISABLED", "ENABLED"));

        promote(admin(), "'items': ['roster.flags.orders']");

        assertThat(List.of(evaluated("a"), evaluated("b"))).containsExactly("DISABLED", "FLAG_NOT_FOUND");
    }

    @Test
    void aPromotionOfYamlKeepsAKilledFlagThatItLacks() {
        String yaml = "flags:\n  - key: b # B\n    state: ENABLED\n    variants: {x: 1}\n";
        admin().in(namespace + "-stage").publish("roster.flags.orders", "yaml", yaml);
        admin().publish("roster.flags.application", "json", flags("ENABLED", "ENABLED"));
        admin().publish("roster.flags.orders", "json", flags("DISABLED", "DISABLED"));

        promote(admin(), "'items': ['roster.flags.orders']");

        assertThat(List.of(evaluated("a"), evaluated("b"))).containsOnly("DISABLED");
        assertThat(admin().content("roster.flags.orders"))
                .startsWith(yaml.replace("ENABLED", "DISABLED") + "  - key: a\n");
    }

    @Test
    void promotedPropertiesKeepTheirComments() {
        admin().in(namespace + "-stage").publish("orders", "yaml",
                "pool:\n  # Twice the cores\n  size: 8\n  idle: 1\n# Nearest first\nhosts:\n  - a\nnew:\n  x: 1\n  z: 2\n");
        admin().publish("orders", "yaml", "pool:\n  # Ours\n  idle: 2\n");

        promote(admin(),
                "'application': 'orders', 'properties': ['pool.size', 'pool.idle', 'hosts', 'new.x', 'new.z']");

        assertThat(admin().content("orders"))
                .isEqualTo(
                        "pool:\n  # Twice the cores\n  size: 8\n  # Ours\n  idle: 1\n# Nearest first\nhosts:\n  - a\nnew:\n  x: 1\n  z: 2\n");
    }

    private void promote(User user, String selection) {
        String request = "{'from': '" + namespace + "-stage', " + selection;
        long revision = user.ok("POST", "/config-promotions", request + ", 'preview': true}").get("revision").asLong();
        long set = user.ok("POST", "/config-promotions", request + ", 'revision': " + revision + "}")
                .at("/changeSet/id").asLong();
        assertThat(user.act(set, "publish").statusCode()).isEqualTo(200);
    }
}
