package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A password in plain text is reported when it is new, and listed until it is encrypted. */
class PlainPasswordsApiTest extends NamespaceTest {

    private static final String ENCRYPT = "{'items': [{'name': 'orders', 'version': 1}]}";

    private JsonNode check(String query, String yaml) {
        return admin().ok("POST", "/configs/orders/check" + query, "{" + document("yaml", yaml) + "}");
    }

    @Test
    void onlyANewValueIsAWarning() {
        String text = "a: 1\ndb:\n  password: hunter2\n";
        assertThat(check("", text).get("hints").toString()).contains("db.password", "plain text", "\"line\":3")
                .doesNotContain("hunter2");
        assertThat(admin().ok("PUT", "/configs/orders", "{" + document("yaml", text) + "}").path("hints")).hasSize(1);

        assertThat(check("", "db.password: hunter2\nmail.password: ${MAIL}\napi-key: '{not-secret}public'\n")
                .get("hints")).isEmpty();
        assertThat(check("", text.replace("hunter2", "hunter3")).get("hints")).hasSize(1);
    }

    @Test
    void aCheckMarksTheNewValuesOnRequest() {
        admin().publish("orders", "yaml", "old.password: hunter2\n");
        String text = "old.password: hunter2\nnew.password: 1234 # a PIN\n";

        assertThat(check("", text).at("/secrets/plainPasswords").toString()).isEqualTo("[\"new.password\"]");
        assertThat(check("", text).at("/secrets/marked").isMissingNode()).isTrue();
        assertThat(check("?mark=true", text).at("/secrets/marked").asString())
                .isEqualTo("old.password: hunter2\nnew.password: \"{secret}1234\" # a PIN\n");
    }

    @Test
    void encryptingAPublishedValueAdvisesARotationWithoutAWarning() {
        admin().publish("orders", "yaml", "login: hunter2\nother: ${OTHER}\npin: ${PIN:1234}\n");

        JsonNode check = check("",
                "login: '{secret}hunter2'\nother: '{secret}x'\nnew: '{secret}y'\npin: '{secret}z'\n");

        assertThat(check.get("hints")).isEmpty();
        assertThat(check.at("/secrets/toRotate").toString()).isEqualTo("[\"login\",\"pin\"]");
        assertThat(check.at("/secrets/notice").asString()).contains("backups", "otate").doesNotContain("Git");
    }

    @Test
    void listsThePublishedOnesAndTheTokensThatCouldNotReadThemOnceEncrypted() {
        admin().publish("orders", "toml", "size = 1\npassword = 'hunter2'\n");
        admin().publish("stock", "yaml", "password: ${PASSWORD}\n");
        User blind = user("blind", "none", false, "{'role': 'reader', 'kind': 'items', 'name': 'orders'}");
        User other = user("other", "none", false, "{'role': 'reader', 'kind': 'items', 'name': 'stock'}");
        User trusted = user("trusted", "editor", true);

        JsonNode list = admin().read("/plain-passwords?readers=true");

        assertThat(list.get("items").toString())
                .isEqualTo("[{\"name\":\"orders\",\"version\":1,\"properties\":[\"password\"]}]");
        assertThat(list.get("readers").toString()).contains(blind.name).doesNotContain(other.name, trusted.name);
        assertThat(other.read("/plain-passwords").get("items")).isEmpty();
        JsonNode readers = trusted.read("/plain-passwords?readers=true").get("readers");
        assertThat(readers.toString()).doesNotContain(blind.name);
        assertThat(readers.get("otherTokens").asInt()).isPositive();
        assertThat(blind.status("POST", "/plain-passwords/encrypt", ENCRYPT)).isEqualTo(403);

        admin().ok("POST", "/plain-passwords/encrypt", ENCRYPT);

        assertThat(blind.content("orders")).doesNotContain("hunter2");
        assertThat(trusted.content("orders")).isEqualTo("size = 1\npassword = \"hunter2\"\n");
        assertThat(admin().read("/plain-passwords").get("items")).isEmpty();
    }

    @Test
    void encryptsNoOtherVersionThanTheListedOne() {
        admin().publish("orders", "yaml", "password: hunter2");
        admin().publish("orders", "yaml", "password: hunter3");

        assertThat(admin().status("POST", "/plain-passwords/encrypt", ENCRYPT)).isEqualTo(412);
        assertThat(admin().status("POST", "/plain-passwords/encrypt", "{}")).isEqualTo(400);
    }

    @Test
    void encryptingFollowsReview() {
        admin().publish("orders", "yaml", "password: hunter2");
        requireReview();

        long set = admin().ok("POST", "/plain-passwords/encrypt", ENCRYPT).get("changeSet").asLong();

        assertThat(admin().read("/change-sets/" + set).get("status").asString()).isEqualTo("in_review");
        assertThat(admin().read("/configs/orders").get("version").asLong()).isOne();
    }
}
