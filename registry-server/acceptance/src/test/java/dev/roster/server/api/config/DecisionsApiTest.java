package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Who wrote, discussed and published a change. */
class DecisionsApiTest extends NamespaceTest {
    @Test
    void aChangeSetKeepsEveryDecisionAndItsVersionNamesTheWriter() {
        requireReview();
        User ann = user("ann", "editor", false);
        User bob = user("bob", "editor", false);
        long set = ann.createSet();
        ann.draft(set, "orders", "yaml", "a: 1");
        String actions = "/change-sets/" + set + "/actions";
        ann.act(set, "request_review");
        bob.ok("POST", actions, "{'action': 'reject', 'comment': 'Too low'}");
        ann.act(set, "reopen");
        ann.ok("POST", actions, "{'action': 'comment', 'comment': 'It is the limit'}");
        ann.act(set, "request_review");
        bob.act(set, "approve");
        admin().act(set, "publish");

        JsonNode history = ann.read("/change-sets/" + set).get("history");
        assertThat(history.findValuesAsString("kind")).containsExactly("proposed", "rejected", "reopened", "commented",
                "proposed", "approved", "published");
        assertThat(history.findValuesAsString("by")).containsExactly(ann.name, bob.name, ann.name, ann.name, ann.name,
                bob.name, "admin");
        assertThat(history.findValuesAsString("comment")).containsExactly("Too low", "It is the limit");
        assertThat(ann.read("/activity?topics=reviews").get("entries")).as("the publication is listed as a version")
                .hasSize(6);
        JsonNode version = bob.read("/configs/orders/versions").at("/items/0");
        assertThat(version.get("publishedBy").asString()).isEqualTo("admin");
        assertThat(version.at("/writtenBy/0").asString()).isEqualTo(ann.name);
    }

    @Test
    void aPipelineEnablesWhatItsFileHasDisabledButNotWhatTheSwitchHas() {
        admin().publish("roster.flags.orders", "json", flags("ENABLED", "DISABLED"));
        admin().ok("PUT", "/flag-sets/orders/flags/a/state", "{'enabled': false}");

        JsonNode published = admin().ok("PUT", "/configs/roster.flags.orders",
                "{" + document("json", flags("ENABLED", "ENABLED")) + "}");

        assertThat(List.of(evaluated("a"), evaluated("b"))).containsExactly("DISABLED", "STATIC");
        assertThat(published.get("kept").findValuesAsString("name")).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yaml", "properties"})
    void aRollbackKeepsASecretWhoseKeyWasRespelled(String format) {
        admin().publish("orders", format,
                "t: 1\ndb.apiKey: \"{secret}revoked\"\n".replace("\"", format.equals("yaml") ? "'" : ""));
        admin().publish("orders", format,
                "t: 2\ndb.api-key: \"{secret}current\"\n".replace("\"", format.equals("yaml") ? "'" : ""));

        admin().ok("POST", "/configs/orders/rollback", "{'toVersion': 1}");

        assertThat(user("ann", "reader", true).content("orders").replace("\"", ""))
                .isEqualTo("t: 1\ndb.api-key: current\n");
    }

    @Test
    void aNewUserWithAnOldNameIsAnotherPerson() {
        long set = admin().createSet();
        for (int person = 0; person < 2; person++) {
            User ann = user("ann", "editor", false);
            ann.ok("POST", "/change-sets/" + set + "/actions", "{'action': 'comment', 'comment': 'Fine'}");
            admin().ok("DELETE", "/api/v1/users/" + ann.name, "");
        }

        assertThat(admin().read("/change-sets/" + set).get("history").findValuesAsString("personId")).hasSize(2)
                .doesNotHaveDuplicates();
    }
}
