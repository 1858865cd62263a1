package dev.roster.server.config.promotion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PromotedReferencesTest extends PromotionFixture {

    @Test
    void aWholeItemBringsNewReferencesAndKeepsTheTargetsWithTheirLogins() {
        for (String path : List.of("db", "mail", "other")) {
            remote.secrets.put("staging/" + path, Map.of("password", "for-tests"));
            remote.secrets.put("production/" + path, Map.of("password", "for-real"));
        }
        remote.bind(local, vault, STAGING, "staging/", "orders", "*");
        remote.bind(local, vault, PRODUCTION, "production/", "orders", "*");
        String text = "db.user: %s\ndb.password: '{vault}db#password'\nkey: '{vault}%s#password'\n";
        String mail = "mail.password: '{vault}mail#password'\n";
        publish(STAGING, "orders", text.formatted("test", "other") + mail);
        publish(PRODUCTION, "orders", text.formatted("live", "db"));

        apply(KEYHOLDER, ORDERS, items("orders"));

        assertThat(stored(PRODUCTION, "orders")).isEqualTo(text.formatted("live", "db") + mail);
    }

    @Test
    void aReferenceNeedsAStoreInTheTargetAndGetsItsValueThere() {
        remote.secrets.put("staging/db", Map.of("password", "for-tests"));
        remote.secrets.put("production/db", Map.of("password", "for-real"));
        remote.bind(local, vault, STAGING, "staging/", "orders", "db");
        publish(STAGING, "orders", "password: '{vault}db#password'\n");
        assertThatThrownBy(() -> promote(EDITOR, ORDERS, properties("password")))
                .hasMessageContaining("production has no secret store");

        remote.bind(local, vault, PRODUCTION, "production/", "orders", "db");
        apply(EDITOR, ORDERS, properties("password"));
        assertThat(stored(PRODUCTION, "orders")).contains("{vault}db#password");
        assertThat(plain("orders")).contains("for-real");
    }
}
