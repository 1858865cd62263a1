package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import dev.roster.server.fixture.git.GitHost;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class UndoApiTest extends NamespaceTest {

    private static final String UNDO = "/config-undos";
    private static final String FLAGS = "roster.flags.orders";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            yaml       | a: 1~# B~b: 1~l: [x, y]~z: 1~ | a: 2~l: [x]~# N~n: {m: 1}~z: 1~ | a: 2~l: [x]~# N~n: {m: 1}~z: 2~ | a: 1~# B~b: 1~l: [x, y]~z: 2~
            properties | a=1~b=1~z=1~                  | a=2~# N~n=1~o=1~z=1~            | a=2~# N~n=1~o=1~z=2~            | a=1~b=1~z=2~
            json       | {'a': 1, 'b': 1, 'z': 1}      | {'a': 2, 'n': 1, 'z': 1}        | {'a': 2, 'n': 1, 'z': 2}        | {'a': 1, 'b': 1, 'z': 2}
            yaml       | a: 1~---~spring.config.activate.on-profile: p~a: 5~ | a: 1~     | a: 2~ | a: 2~---~spring.config.activate.on-profile: p~a: 5~
            json       | {'z': 1, 'l': [], 'p': null, 'm': {'a.b.c': 1.10}, 'r': [{'x.y': []}]} | {'z': 1, 'l': ['x'], 'p': 'p', 'm': {}, 'r': []} | {'z': 2, 'l': ['x'], 'p': 'p', 'm': {}, 'r': []} | {'z': 2, 'l': [], 'p': null, 'm': {'a.b.c': 1.10}, 'r': [{'x.y': []}]}
            json       | {'z': 1, 'n': 1, 'e': {}} | {'z': 1, 'n': '1', 'e': null} | {'z': 2, 'n': '1', 'e': null} | {'z': 2, 'n': 1, 'e': {}}
            yaml       | z: 1~l: []~v: 1.10~o: off~m: 0755~ | z: 1~l: [x]~v: 2~o: on~m: 1~ | z: 2~l: [x]~v: 2~o: on~m: 1~ | z: 2~l: []~v: 1.10~o: off~m: 0755~
            yaml       | d: &d~  t: 1~a:~  <<: *d~z: 1~ | d: &d~  t: 9~a:~  <<: *d~z: 1~ | d: &d~  t: 9~a:~  <<: *d~z: 2~ | d: &d~  t: 1~a:~  <<: *d~z: 2~
            yaml       | t: 1~--- # mail~m: 1~--- # cache~c: 1~ | t: 1~--- # cache~c: 1~ | t: 1~--- # cache~c: 2~ | t: 1~--- # mail~m: 1~--- # cache~c: 2~
            yaml       | t: 1~---~p: 1~ | t: 1~---~p: 1~size: 0~ | t: 1~---~m: 1~---~p: 1~size: 0~ | t: 1~---~m: 1~---~p: 1~
            yaml       | r:~  in: a # why~  all: b~ | r:~  all: b~ | r:~    all: c~ | r:~    in: a # why~    all: c~
            yaml       | o:~  useSSL: 1~z: 1~ | o:~  use-ssl: 1~z: 1~ | o:~  use-ssl: 1~z: 2~ | o:~  useSSL: 1~z: 2~
            yaml       | w: &w 5~m: *w~z: 1~ | w: &w 9~m: *w~z: 1~ | w: &w 9~m: *w~z: 2~ | w: &w 5~m: *w~z: 2~
            yaml       | r:~- u: a~- u: b~ | r:~- u: x~- u: b~ | r:~- u: x~- u: y~ | r:~- u: a~- u: y~
            yaml       | r:~- i: a~  u: 1~ | r:~- i: a~  u: 2~ | r:~- i: z~- i: a~  u: 2~ | r:~- i: z~- i: a~  u: 1~
            yaml       | a: 1~ | # note~a: 1~ | # note~a: 2~ | a: 2~
            properties | b=ü~z=1~ | #b=ü~z=1~ | #b=ü~z=2~ | b=ü~z=2~
            toml       | a = 1~b = 1~ | a = 2~b = 1~ | a = 2~b = 2~ | a = 1~b = 2~
            """)
    void aRevertKeepsLaterEdits(String format, String before, String after, String later, String expected) {
        admin().publish("orders", format, before.replace('~', '\n'));
        long set = publishSet("orders", format, after.replace('~', '\n'));
        admin().publish("orders", format, later.replace('~', '\n'));

        JsonNode preview = admin().ok("POST", UNDO, "{'changeSet': " + set + ", 'preview': true}");
        JsonNode result = admin().ok("POST", UNDO,
                "{'changeSet': " + set + ", 'revision': " + preview.get("revision") + "}");

        assertThat(admin().content("orders")).isEqualTo(expected.replace('~', '\n').replace('\'', '"'));
        assertThat(result.get("changes")).isEqualTo(preview.get("changes"));
        assertThat(admin().ok("POST", UNDO, "{'changeSet': " + set + "}").get("changes")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text       | a~           | a~limit 0~     | a~limit 1~
            properties | l[0]=a~      | l[0]=a~l[1]=b~ | l[0]=a~l[1]=b~l[2]=c~
            yaml       | l:~- a~- b~  | l:~- b~        | l:~- b~- a~
            yaml       | t: 1~        | t: 1~a: 1~     | t: 1~a: 1~---~a: 1~
            yaml       | t: 1~        | t: 1~a: 1~     | t: 1~---~spring.config.activate.on-profile: p~a: 1~
            """)
    void aLaterEditThatBuildsOnTheChangeIsAConflict(String format, String before, String after, String later) {
        admin().publish("orders", format, before.replace('~', '\n'));
        long set = publishSet("orders", format, after.replace('~', '\n'));
        admin().publish("orders", format, later.replace('~', '\n'));

        assertThat(admin().ok("POST", UNDO, "{'changeSet': " + set + ", 'preview': true}").at("/conflicts/0/reason")
                .asString())
                .isEqualTo("changed_again");
    }

    @Test
    void aConflictIsShownAndNeedsAChoice() {
        admin().publish("orders", "properties", "a=1\nb=1\n");
        long set = publishSet("orders", "properties", "a=2\nb=2\n");
        admin().publish("orders", "properties", "a=3\nb=2\n");
        String request = "{'changeSet': " + set;

        JsonNode preview = admin().ok("POST", UNDO, request + ", 'preview': true}");

        assertThat(preview.get("conflicts").toString())
                .isEqualTo("[{\"item\":\"orders\",\"name\":\"a\",\"reason\":\"changed_again\"}]");
        assertThat(admin().status("POST", UNDO, request + "}")).isEqualTo(409);
        admin().ok("POST", UNDO, request + ", 'conflicts': 'keep'}");
        assertThat(admin().content("orders")).isEqualTo("a=3\nb=1\n");
        assertThat(admin().call("POST", UNDO,
                request + ", 'conflicts': 'overwrite', 'revision': " + preview.get("revision") + "}").body())
                .contains("after the preview");
        admin().ok("POST", UNDO, request + ", 'conflicts': 'overwrite'}");
        assertThat(admin().content("orders")).isEqualTo("a=1\nb=1\n");
    }

    @Test
    void aRevertOfFlagsKeepsAKillSwitchThatCameLater() {
        admin().publish(FLAGS, "json", flags("ENABLED", "DISABLED"));
        long set = publishSet(FLAGS, "json", flags("ENABLED", "ENABLED"));
        admin().ok("PUT", "/flag-sets/orders/flags/a/state", "{'enabled': false}");

        admin().ok("POST", UNDO, "{'changeSet': " + set + "}");

        assertThat(List.of(evaluated("a"), evaluated("b"))).containsOnly("DISABLED");
    }

    @Test
    void aRevertOfYamlFlagsKeepsCommentsAndALaterKillSwitch() {
        String yaml = "flags:\n- key: a # A\n  state: ENABLED\n  variants: {x: 1}\n";
        admin().publish(FLAGS, "yaml", yaml);
        long set = publishSet(FLAGS, "yaml", yaml.replace('1', '2'));
        admin().ok("PUT", "/flag-sets/orders/flags/a/state", "{'enabled': false}");

        admin().ok("POST", UNDO, "{'changeSet': " + set + "}");

        assertThat(admin().content(FLAGS)).isEqualTo(yaml.replace("ENABLED", "DISABLED"));
    }

    @Test
    void aFlagStaysDisabledWhenItsSetReturnsToAnotherFormat() {
        String yaml = "flags:\n  a: {state: ENABLED, variants: {x: 1}} # A\n";
        admin().publish(FLAGS, "yaml", yaml);
        String then = timeOf(FLAGS);
        admin().publish(FLAGS, "json", flags("DISABLED", "ENABLED"));

        admin().ok("POST", UNDO, "{'application': 'orders', 'at': '" + then + "'}");

        assertThat(admin().content(FLAGS)).isEqualTo(yaml.replace("ENABLED", "DISABLED"));
    }

    @Test
    void restoresAnApplicationAtOneRevision() {
        User ann = user("ann", "editor", true);
        ann.publish("orders", "yaml", "# Good\na: 1\npassword: '{secret}old'\n");
        ann.publish("orders-eu", "yaml", "a: 1\n");
        ann.publish(FLAGS, "json", flags("ENABLED", "DISABLED"));
        ann.publish("billing", "yaml", "a: 1\n");
        String then = ann.read("/configs/billing").get("publishedAt").asString();
        awaitALaterTime(then);
        ann.publish("orders", "yaml", "a: 2\npassword: '{secret}rotated'\n");
        ann.ok("DELETE", "/configs/orders-eu", "");
        ann.publish(FLAGS, "json", flags("DISABLED", "ENABLED"));
        ann.publish("roster.routing.orders", "yaml", "rules: []\n");
        ann.publish("billing", "yaml", "a: 2\n");
        assertThat(ann.read("/configs/orders-eu?at=" + then).get("version").asInt()).isOne();
        assertThat(ann.status("GET", "/configs/roster.routing.orders?at=" + then, "")).isEqualTo(404);
        assertThat(ann.read("/effective-config?application=orders&at=" + then).toString()).contains("old")
                .doesNotContain("rotated");

        JsonNode result = ann.ok("POST", UNDO, "{'application': 'orders', 'at': '" + then + "'}");

        assertThat(ann.content("orders")).isEqualTo("# Good\na: 1\npassword: \"rotated\"\n");
        assertThat(ann.content("billing")).isEqualTo("a: 2\n");
        assertThat(ann.status("GET", "/configs/roster.routing.orders", "")).isEqualTo(404);
        assertThat(List.of(evaluated("a"), evaluated("b"))).containsOnly("DISABLED");
        assertThat(result.get("kept").findValuesAsString("reason")).containsExactly("secret", "disabled_flag");
        assertThat(Stream.of("orders", "orders-eu", FLAGS).map(item -> ann.read("/configs/" + item).get("revision")))
                .containsOnly(result.get("revision"));

        ann.ok("POST", UNDO, "{'at': '" + then + "', 'restoreSecrets': true, 'enableFlags': true}");
        assertThat(ann.content("orders") + ann.content("billing") + evaluated("a")).contains("\"old\"\na: 1\nSTATIC");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKilledFlagDoesNotFallBackToTheSharedSet(boolean setExisted) {
        if (setExisted) {
            admin().publish(FLAGS, "json", "{'flags': {}}");
        }
        admin().publish("roster.flags.application", "json", flags("ENABLED", "ENABLED"));
        String then = timeOf("roster.flags.application");
        admin().publish(FLAGS, "json", flags("DISABLED", "ENABLED"));

        JsonNode result = admin().ok("POST", UNDO, "{'application': 'orders', 'at': '" + then + "'}");

        assertThat(result.get("kept").findValuesAsString("name")).containsExactly("a");
        assertThat(List.of(evaluated("a"), evaluated("b"))).containsExactly("DISABLED", "FLAG_NOT_FOUND");
    }

    @Test
    void aFlagThatWasKilledAndThenRemovedComesBackDisabled() {
        admin().publish(FLAGS, "json", flags("ENABLED", "ENABLED"));
        String then = timeOf(FLAGS);
        admin().publish(FLAGS, "json", flags("DISABLED", "ENABLED"));
        admin().publish(FLAGS, "json", "{'flags': {}}");

        admin().ok("POST", UNDO, "{'at': '" + then + "'}");

        assertThat(List.of(evaluated("a"), evaluated("b"))).containsExactly("DISABLED", "STATIC");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldUserNameIsNotPairedWithANewPasswordUnasked(boolean editedLater) {
        User ann = user("ann", "editor", true);
        String text = "db.username=%s\ndb.password={secret}%s\ndb.pool=%s\n";
        ann.publish("orders", "properties", text.formatted("one", "first", 1));
        String undo = "{'changeSet': " + publishSet("orders", "properties", text.formatted("two", "second", 2));
        if (editedLater) {
            ann.publish("orders", "properties", ann.content("orders") + "a=1\n");
        }

        assertThat(ann.call("POST", UNDO, undo + "}").body()).contains("db.username in orders (secret)");
        ann.ok("POST", UNDO, undo + ", 'conflicts': 'keep'}");
        assertThat(ann.content("orders")).startsWith("db.username=two\ndb.password=second\ndb.pool=1\n");
    }

    @Test
    void aListIsRevertedIfItsSecretIsUnchangedAndAConflictOtherwise() {
        User ann = user("ann", "editor", true);
        ann.publish("orders", "yaml", "ds:\n  - url: good\n    password: '{secret}same'\n");
        String stored = ann.read("/configs/orders?secrets=cipher").get("content").asString();

        ann.ok("POST", UNDO, "{'changeSet': " + publishSet("orders", "yaml", stored.replace("good", "bad")) + "}");

        assertThat(ann.content("orders")).contains("good", "same");
        long both = publishSet("orders", "yaml", "ds:\n  - url: bad\n    password: '{secret}other'\n");
        assertThat(ann.call("POST", UNDO, "{'changeSet': " + both + "}").body()).contains("ds in orders (secret)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a: 3\n", "a: 3\npassword: ${PASSWORD}\n"})
    void aRemovedSecretComesBackWithItsLastValue(String last) {
        User ann = user("ann", "editor", true);
        ann.publish("orders", "yaml", "a: 1\npassword: '{secret}leaked'\n");
        String then = timeOf("orders");
        ann.publish("orders", "yaml", "a: 2\npassword: '{secret}rotated'\n");
        ann.ok(last.isEmpty() ? "DELETE" : "PUT", "/configs/orders", "{" + document("yaml", last) + "}");

        JsonNode result = ann.ok("POST", UNDO, "{'at': '" + then + "'}");

        assertThat(ann.content("orders")).contains("a: 1", "rotated");
        assertThat(result.get("kept").findValuesAsString("name")).containsExactly("password");
    }

    @Test
    void aRestoreConvertsAFileBackAndAPreviewKnowsThatAnEditCannot() {
        try (GitHost host = new GitHost()) {
            host.commit(Map.of("web.properties", "a=1\n"));
            admin().ok("PUT", "/git", "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D', 'edits': 'commit'}");
            admin().ok("POST", "/git/fetch", "");
            String then = timeOf("web");
            host.commit(Map.of("web.properties", GitHost.DELETED, "web.yml", "a: 2\n"));
            admin().ok("POST", "/git/fetch", "");

            assertThat(admin().call("POST", "/config-changes/preview",
                    "{'changes': [{'name': 'web', 'action': 'publish', 'expectedVersion': 2, "
                            + document("properties", "a=3\n") + "}]}")
                    .body()).contains("keeps its format");
            admin().ok("POST", UNDO, "{'at': '" + then + "'}");
            admin().ok("POST", "/git/fetch", "");

            assertThat(List.of(host.read("web.properties"), admin().content("web"))).containsOnly("a=1\n");
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    @Test
    void deletedFilesComeBackWhereTheyWere() {
        try (GitHost host = new GitHost()) {
            Map<String, String> files = Map.of("web/nginx.conf", "gzip on;\n", "web/application-dev.yml", "a: 2\n",
                    "mail.properties", "a=3\n", "mail.yml", "b: 4\n");
            host.commit(files);
            host.commit(Map.of("web.yml", "a: 1\n"));
            admin().ok("PUT", "/git", "{'url': '" + host.httpUrl()
                    + "', 'pollInterval': 'P1D', 'edits': 'commit', 'searchPaths': ['{application}']}");
            admin().ok("POST", "/git/fetch", "");
            String then = timeOf("web");
            host.commit(files.keySet().stream().collect(Collectors.toMap(path -> path, _ -> GitHost.DELETED)));
            admin().ok("POST", "/git/fetch", "");

            admin().ok("POST", UNDO, "{'at': '" + then + "'}");

            files.forEach((path, text) -> assertThat(host.read(path)).as(path).isEqualTo(text));
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    /** Returns when an item was published, once that time has passed. */
    private String timeOf(String item) {
        String time = admin().read("/configs/" + item).get("publishedAt").asString();
        awaitALaterTime(time);
        return time;
    }

    @Test
    void prunedHistoryIsListedAndNotGuessed() {
        admin().ok("PUT", "/history-policy", "{'maxVersions': 2}");
        admin().publish("orders", "yaml", "a: 1\n");
        String then = admin().read("/configs/orders").get("publishedAt").asString();
        awaitALaterTime(then);
        admin().publish("orders", "yaml", "a: 2\n");
        admin().publish("orders", "yaml", "a: 3\n");

        JsonNode result = admin().ok("POST", UNDO, "{'at': '" + then + "', 'conflicts': 'overwrite'}");

        assertThat(result.at("/conflicts/0/reason").asString()).isEqualTo("history_pruned");
        assertThat(result.get("changes")).isEmpty();
        assertThat(admin().call("GET", "/configs/orders?at=" + then, "").body()).contains("no longer reaches back");
    }

    @Test
    void underReviewAnUndoWaitsUnlessAUserIsOnCall() {
        admin().publish("orders", "yaml", "a: 1\n");
        long set = publishSet("orders", "yaml", "a: 2\n");
        requireReview();

        JsonNode proposed = user("ann", "editor", false).ok("POST", UNDO, "{'changeSet': " + set + "}");

        assertThat(admin().read("/change-sets/" + proposed.get("changeSet")).get("status").asString())
                .isEqualTo("in_review");
        assertThat(admin().content("orders")).isEqualTo("a: 2\n");
        user("pager", "none", false, "{'role': 'editor', 'kind': 'on_call'}").ok("POST", UNDO,
                "{'changeSet': " + set + ", 'emergency': 'Errors'}");
        assertThat(admin().content("orders")).isEqualTo("a: 1\n");
        assertThat(admin().read("/emergency-publications").get("items")).hasSize(1);
    }

    @Test
    void aReviewedUndoSkipsTheSchemaUntilItsDraftIsEdited() {
        User ann = user("ann", "editor", false);
        admin().publish("orders", "yaml", "a: 1\nb: 1\n");
        String undo = "{'changeSet': " + publishSet("orders", "yaml", "a: 2\nb: 1\n") + "}";
        admin().publish("orders", "yaml", "a: 2\nb: 2\n");
        requireReview();
        long edited = ann.ok("POST", UNDO, undo).get("changeSet").asLong();
        assertThat(ann.act(edited, "reopen").statusCode()).isEqualTo(200);
        ann.draft(edited, "orders", "yaml", "a: 0\n");
        ann.act(edited, "request_review");
        admin().ok("PUT", "/configs/orders/schema", "{'schema': '{\\'properties\\': {\\'a\\': {\\'minimum\\': 2}}}'}");

        long merged = ann.ok("POST", UNDO, undo).get("changeSet").asLong();
        List.of(edited, merged).forEach(set -> admin().act(set, "approve"));

        assertThat(ann.act(edited, "publish").body()).contains("minimum");
        assertThat(ann.act(merged, "publish").statusCode()).isEqualTo(200);
        assertThat(admin().content("orders")).isEqualTo("a: 1\nb: 2\n");
    }

    @Test
    void onCallReachesBackOneDay() {
        admin().publish("orders", "yaml", "a: 1\n");

        assertThat(user("pager", "none", false, "{'role': 'editor', 'kind': 'on_call'}")
                .call("POST", UNDO, "{'at': '2020-01-01T00:00:00Z', 'emergency': 'Errors'}").body())
                .contains("last 24 hours");
    }

    private long publishSet(String item, String format, String content) {
        long set = admin().createSet();
        admin().draft(set, item, format, content);
        assertThat(admin().act(set, "publish").statusCode()).isEqualTo(200);
        return set;
    }

    /** Times are stored in milliseconds. */
    private static void awaitALaterTime(String time) {
        Awaitility.await().atMost(PATIENCE).until(() -> Instant.now().isAfter(Instant.parse(time).plusMillis(2)));
    }
}
