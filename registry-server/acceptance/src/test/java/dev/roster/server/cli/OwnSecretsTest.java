package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.User;
import dev.roster.cli.command.ExitCode;
import dev.roster.server.fixture.git.GitHost;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.PropertyPlaceholderHelper;

/** Roster's own secret store, by the command line and the API of a whole server. */
@Timeout(120)
class OwnSecretsTest extends CommandTest {

    private static final String LOGIN = "user={roster}orders/db#username\npassword={roster}orders/db#password\n";

    private User application;

    @BeforeEach
    void setTheLogin() {
        application = user("application", "reader", true);
        roster(0, "secrets set orders/db username=ann password=first-password");
    }

    private static String login(String user, String password) {
        return "user=" + user + "\npassword=" + password + "\n";
    }

    private HttpResponse<String> publish(User author, String item, String content) {
        return author.call("PUT", "/configs/" + item, "{" + document("properties", content) + "}");
    }

    @Test
    void rotatesWithoutAVersionAndPutsThePreviousValueBack() {
        long version = admin().publish("orders", "properties", LOGIN);
        assertThat(application.content("orders")).isEqualTo(login("ann", "first-password"));

        input = "second-password\r\n".getBytes(StandardCharsets.UTF_8);
        assertThat(roster(0, "secrets set orders/db username=bob password")).contains("get the new value: orders");
        roster(0, "secrets set orders/db password=second-password");
        assertThat(application.content("orders")).isEqualTo(login("bob", "second-password"));
        assertThat(application.read("/configs/orders").get("version").asLong()).isEqualTo(version);

        roster(0, "secrets revert orders/db");
        assertThat(application.content("orders")).as("a repeated request keeps the previous value")
                .isEqualTo(login("ann", "first-password"));
        assertThat(List.of(roster(0, "secrets list"), roster(0, "secrets references"), roster(0, "activity"),
                await().until(() -> admin().read("/api/v1/audit?namespace=" + namespace + "&action=secret.revert"),
                        page -> !page.get("items").isEmpty()).toString()))
                .allSatisfy(text -> assertThat(text).contains("orders/db").doesNotContain("first-password",
                        "second-password"));
    }

    /** The oracle is Spring's own resolver: a password is either rejected, or arrives as it was set. */
    @Test
    void rejectsAPasswordThatSpringWouldAlter() {
        admin().publish("orders", "properties", LOGIN);
        for (String password : List.of("Xy${k9Qz:rest}w7", "a${b}", "${k9:a}w7}", "a$b{c}", "a}b${c", "$$")) {
            HttpResponse<String> set = admin().call("POST", "/secret-changes",
                    "{'action': 'set', 'path': 'orders/db', 'fields': {'password': '" + password + "'}}");
            boolean kept = new PropertyPlaceholderHelper("${", "}", ":", null, true)
                    .replacePlaceholders(password, _ -> "resolved").equals(password);

            assertThat(set.statusCode()).as(password).isEqualTo(kept ? 200 : 400);
            assertThat(kept || (set.body().contains("placeholder") && !set.body().contains(password))).isTrue();
        }
        assertThat(application.content("orders")).isEqualTo(login("ann", "$$"));
        roster(0, "secrets set orders/db url=mongodb://app:hunter2@${host}/x");
    }

    @Test
    void anItemRefersOnlyToItsApplicationsSecrets() {
        admin().ok("PUT", "/applications/orders", "{'profiles': ['production']}");
        assertThat(publish(admin(), "orders-production", LOGIN).statusCode()).isEqualTo(201);
        for (String item : List.of("orders-admin", "ordersx", "billing", "application")) {
            assertThat(publish(admin(), item, LOGIN).body()).contains("may not refer to {roster}orders/db#username");
        }

        become(user("billing", "none", false, "{'role': 'editor', 'kind': 'items', 'name': 'billing'}"));
        assertThat(roster(0, "secrets list")).doesNotContain("orders/db");
        assertThat(roster(1, "secrets set orders/db password=mine")).contains("orders");
        become(user("editor", "editor", false));
        roster(1, "secrets set orders/db --share-with=billing");

        become(admin());
        roster(0, "secrets set orders/db --share-with=billing");
        admin().publish("billing", "properties", LOGIN);
        roster(0, "secrets set orders/db password=second-password --share-with=");
        assertThat(application.content("billing")).isEqualTo(login("ann", "first-password"));
        assertThat(roster(1, "secrets references --item=billing")).contains("not_allowed");
        roster(0, "secrets set orders/db --share-with=bill*");
        assertThat(application.content("billing")).isEqualTo(login("ann", "second-password"));
    }

    @Test
    void namesWhatIsMissing() {
        assertThat(publish(admin(), "orders", "a={roster}orders/api#key\nb={roster}orders/db#pin\n").body())
                .contains("{roster}orders/api#key is not set in namespace " + namespace, "{roster}orders/db#pin");
        assertThat(publish(admin(), "orders", "a={vault}orders/db#password\n").body())
                .contains("has no secret store vault");
        assertThat(publish(admin(), "orders", "a={roster}db-password\n").body()).contains("malformed reference");

        admin().publish("orders", "properties", LOGIN);
        assertThat(admin().in(namespace + "-production").call("POST", "/config-promotions",
                "{'from': '" + namespace + "', 'items': ['orders'], 'preview': true}").body())
                .contains("{roster}orders/db#username is not set in namespace " + namespace + "-production");

        String text = "a={roster}/players\nb={roster} is full\nc=/teams/{roster}/list\n";
        admin().publish("orders", "properties", LOGIN + text);
        assertThat(application.content("orders")).endsWith(text);
    }

    @Test
    void deletesOnlyWhatIsUnusedAndBringsItBack() {
        long version = admin().publish("orders", "properties", LOGIN);
        assertThat(roster(1, "secrets delete orders/db")).contains("in use", "orders");
        admin().publish("orders", "properties", "size=1\n");
        roster(0, "secrets delete orders/db");
        String rollback = "{'toVersion': " + version + "}";
        assertThat(admin().call("POST", "/configs/orders/rollback", rollback).body()).contains("is not set");

        roster(0, "secrets revert orders/db");
        admin().ok("POST", "/configs/orders/rollback", rollback);
        assertThat(application.content("orders")).isEqualTo(login("ann", "first-password"));
    }

    @Test
    void aMisspelledFieldIsReportedAndCanBeDeleted() {
        admin().publish("orders", "properties", LOGIN);
        assertThat(roster(0, "secrets set orders/db pasword=second-password"))
                .contains("new field {roster}orders/db#pasword", "No item gets a new value");

        assertThat(roster(1, "secrets delete orders/db#password")).contains("in use");
        roster(0, "secrets delete orders/db#pasword");
        assertThat(roster(0, "secrets list")).contains("password,username").doesNotContain("pasword");
        assertThat(application.content("orders")).isEqualTo(login("ann", "first-password"));
        roster(ExitCode.USAGE.number(), "secrets set orders/db username password");
    }

    @ParameterizedTest
    @ValueSource(strings = {"config encrypt orders --force",
            "config set orders mail.password=Shared-pass-1 --secret"})
    void theCopiesOfAPasswordAreHiddenWithIt(String command) {
        admin().publish("orders", "yaml", "mail.password: Earlier-pass-1\n");
        long plain = admin().publish("orders", "yaml", "# before: Earlier-pass-1\n" +
                "# db: Shared-pass-1\nmail:\n  password: Shared-pass-1\n  login: ann/Shared-pass-1\n");
        assertThat(roster(1, "secrets move orders mail.password")).contains("may lack the right");
        roster(0, command);

        assertThat(admin().content("orders") + admin().read("/configs/orders/versions/" + plain))
                .doesNotContain("Shared-pass-1", "Earlier-pass-1");
        assertThat(application.content("orders")).contains("# db: (secret)", "ann/Shared-pass-1");
    }

    @Test
    void encryptingChangesNoValue() {
        admin().publish("orders", "yaml",
                "a:\n  password: &pw anchored\nb: *pw\nurl: mongodb://ann:embedded@127.0.0.1/db\n");
        roster(0, "config encrypt orders --force");
        assertThat(admin().content("orders")).doesNotContain("embedded", "password: anchored");
        assertThat(application.content("orders")).contains("password: \"anchored\"", "b: \"anchored\"",
                "ann:embedded@");

        long octal = admin().publish("billing", "yaml", "db.password: 0123456\nkey: '{secret}k'\n");
        for (String command : List.of("config encrypt billing --force", "secrets move billing db.password")) {
            assertThat(roster(1, command)).contains("quotes around db.password in billing, line 1");
        }
        admin().publish("billing", "yaml", "db.password: '{secret}0123456'\n");
        assertThat(admin().read("/configs/billing/versions/" + octal).toString()).doesNotContain("0123456\\");
        assertThat(application.read("/configs/billing/versions/" + octal).get("content").asString())
                .contains("\"0123456\"");
    }

    @Test
    void aRollbackPastTheEncryptionBringsBackTheRestOfAList() {
        String text = "sources:\n- url: %s\n  password: List-pass-1\n";
        long good = admin().publish("orders", "yaml", text.formatted("good"));
        admin().publish("orders", "yaml", text.formatted("broken"));
        roster(0, "config encrypt orders --force");
        admin().ok("POST", "/configs/orders/rollback", "{'toVersion': " + good + "}");

        assertThat(application.content("orders")).contains("url: good", "List-pass-1");
        assertThat(admin().content("orders")).doesNotContain("List-pass-1");
    }

    @Test
    void noPlainPasswordIsPushedToGit() {
        try (GitHost host = new GitHost()) {
            String head = host.commit(Map.of("orders.properties", "size=1\n"));
            admin().ok("PUT", "/git", "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D', 'edits': 'commit'}");
            await().until(() -> admin().status("GET", "/configs/orders", "") == 200);

            assertThat(roster(1, "config set orders smtp.password=plain"))
                    .contains("{roster}APPLICATION/NAME#password");
            assertThat(host.head()).isEqualTo(head);
            roster(0, "config set orders smtp.password={not-secret}plain");
            assertThat(host.read("orders.properties")).contains("smtp.password=plain");
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    @Test
    void followsReviewAlsoThroughAKeyRotation() {
        admin().publish("orders", "properties", LOGIN);
        requireReview();
        User author = user("author", "editor", false);
        become(author);
        long set = json(ExitCode.IN_REVIEW.number(), "secrets set orders/db password=second-password").get("changeSet")
                .asLong();
        long late = json(ExitCode.IN_REVIEW.number(), "secrets set orders/db password=late-password").get("changeSet")
                .asLong();
        assertThat(roster(0, "change show " + set)).contains("password of the secret orders/db")
                .doesNotContain("second-password");
        assertThat(author.act(set, "approve").statusCode()).isGreaterThan(400);
        assertThat(author.act(set, "publish").statusCode()).isGreaterThan(400);
        assertThat(application.content("orders")).contains("first-password");

        for (int rotation = 0; rotation < 2; rotation++) {
            admin().ok("POST", "/secret-keys/rotation", "");
            await().until(() -> admin().read("/secret-keys").get("rotation").has("finishedAt"));
        }
        List.of(set, late).forEach(id -> assertThat(admin().act(id, "approve").statusCode()).isEqualTo(200));
        assertThat(author.act(set, "publish").body()).contains("\"published\"");
        assertThat(author.act(late, "publish").body()).contains("has been changed meanwhile");
        assertThat(application.content("orders")).isEqualTo(login("ann", "second-password"));

        become(admin());
        roster(0, "secrets set orders/db password=third-password --emergency=leaked");
        assertThat(application.content("orders")).contains("third-password");
        assertThat(admin().read("/emergency-publications").toString()).contains("orders/db", "leaked");
    }

    @Test
    void movesAnInlineSecretInOneStep() {
        long inline = admin().publish("orders", "yaml",
                "spring:\n  datasource:\n    password: '{secret}inline-password' # db\n");
        become(user("editor", "editor", false));
        assertThat(roster(0, "secrets move orders spring.datasource.password"))
                .contains("{roster}orders/datasource#password");
        assertThat(application.content("orders")).contains("inline-password", "# db");

        roster(0, "secrets set orders/datasource password=second-password");
        admin().call("POST", "/configs/orders/rollback", "{'toVersion': " + inline + "}");
        assertThat(application.content("orders")).contains("second-password");

        admin().publish("orders", "properties", "key={secret}another\n");
        assertThat(roster(1, "secrets move orders key --to=orders/db#password")).contains("not set yet");
        roster(1, "secrets move orders key --to=billing/db#password");
        requireReview();
        roster(ExitCode.IN_REVIEW.number(), "secrets move orders key");
        assertThat(admin().read("/configs/orders?secrets=cipher").toString()).doesNotContain("{roster}");
        roster(ExitCode.IN_REVIEW.number(), "secrets move orders key");
    }

    @Test
    void aFileInGitWaitsForItsSecret() {
        try (GitHost host = new GitHost()) {
            host.commit(Map.of("orders.properties", LOGIN, "billing.properties", "key={roster}billing/api#key\n"));
            admin().ok("PUT", "/git", "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D'}");
            await().untilAsserted(
                    () -> assertThat(admin().read("/git").toString()).contains("{roster}billing/api#key is not set"));
            assertThat(application.content("orders")).isEqualTo(login("ann", "first-password"));

            roster(0, "secrets set billing/api key=the-key");
            await().untilAsserted(() -> {
                admin().call("POST", "/git/fetch", "");
                assertThat(application.content("billing")).isEqualTo("key=the-key\n");
            });
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }
}
