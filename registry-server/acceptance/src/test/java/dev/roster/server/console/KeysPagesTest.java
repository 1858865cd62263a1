package dev.roster.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.kv.KeyEntry;
import dev.roster.server.protocol.Protocol;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeysPagesTest extends ConsoleTest {

    @BeforeEach
    void signIn() {
        signInAsAdmin();
    }

    @Test
    void opensAndClosesBranchesAndFilters() {
        put("/features/checkout/one-page", "true");
        put("/features/search", "");
        call("PUT", at("/jobs/owner") + "&ttl=PT1H", "reports-1");
        open("");
        assertThat(text("[aria-labelledby=totals]")).endsWith("Keys 3");

        browser.click("Keys");

        assertThat(text(".verdict")).isEqualTo("3 keys in this tree. 1 expires unless a client renews it.");
        assertThat(names()).containsExactly("/", "features/", "jobs/");
        browser.click("features/");
        browser.click("jobs/");
        browser.click("owner");
        assertThat(names()).containsExactly("/", "features/", "checkout/", "search", "jobs/", "owner");
        assertThat(browser.rows(".tree").getLast()).startsWith("owner", "reports-1", "1", "1 h");
        browser.click("/");
        assertThat(names()).containsExactly("/");
        assertThat(text("#facts")).contains("left of 1 h");
        press("Filter", Map.of("q", "true"));
        assertThat(names()).containsExactly("/features/checkout/one-page");
        browser.click("With a time to live");
        assertThat(text(".empty h2")).isEqualTo("Nothing matches");
    }

    @Test
    void leadsFromALargeBranchToItsPagesAndDeletesOnlyWhatWasCounted() {
        call("POST", "/key-transactions", IntStream.range(100, 205)
                .mapToObj("{\"action\":\"put\",\"key\":\"routes/%d\",\"value\":\"x\"}"::formatted)
                .collect(Collectors.joining(",", "{\"then\":[", "]}")));
        put("routes-old", "stays");
        open("/keys");
        browser.click("routes/");

        browser.click("Show all 105 keys");
        assertThat(names()).hasSize(100);
        browser.click("Next page");
        browser.click("204");
        assertThat(names()).containsExactly("200", "201", "202", "203", "204");
        browser.click("Delete all…");
        put("routes/new", "x");
        press("Delete 105 keys", Map.of());
        assertThat(browser.status()).isEqualTo(409);
        press("Delete 106 keys", Map.of());

        assertThat(browser.notice()).isEqualTo("Deleted 106 keys.");
        assertThat(names()).containsExactly("routes-old");
    }

    @Test
    void createsShowsAndDeletesKeysThatNoPathCouldCarry() {
        for (String key : List.of("//../a b+%2F;?#&,{x}", "<b>__${1}__(é=')/", "\\xff\\x00/键", " ", "false")) {
            open("/keys/edit");
            press("Create key", Map.of("key", key, "content", "</textarea>"));

            assertThat(browser.notice()).as(key).isEqualTo("Key created.");
            assertThat(stored(key).value()).isEqualTo("</textarea>");
            browser.open(browser.page().select(".tree .chosen a").attr("href"));
            browser.click("Delete…");
            press("Delete 1 key", Map.of());
            assertThat(send(here(at(key))).statusCode()).as(key).isEqualTo(404);
        }
    }

    @Test
    void savesWhatWasNotTouchedByteForByte() throws IOException, InterruptedException {
        for (byte[] value : List.of(new byte[0], "\n a\n".getBytes(UTF_8), "a\r\nb\r\n".getBytes(UTF_8),
                "a\r\nb\nc\r".getBytes(UTF_8), "键".repeat(20_000).getBytes(UTF_8), new byte[]{0, -1, 'a'})) {
            send(here(at("k")).PUT(BodyPublishers.ofByteArray(value)));
            long next = stored("k").version() + 1;
            open("/keys?key=k");
            if (browser.page().select("#content").isEmpty()) {
                browser.click("Edit…");
            }

            press("Save as version " + next, Map.of());

            assertThat(stored("k").version()).isEqualTo(next);
            assertThat(Downloads.save(browser, "Download")).isEqualTo(value);
        }
        assertThat(text(".whole-value")).containsSubsequence("0000", "00 ff 61", "..a");
    }

    @Test
    void showsWhatOthersDidMeanwhileAndKeepsWhatWasTyped() {
        put("k", "first");
        open("/keys?key=k");
        put("k", "theirs");

        press("Save as version 2", Map.of("content", "mine"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(text(".diff del") + " " + text(".diff ins")).containsSubsequence("theirs", "mine");
        assertThat(stored("k").value()).isEqualTo("theirs");
        call("DELETE", at("k"), "");
        press("Save as version 3", Map.of());
        assertThat(text("#conflict")).contains("was deleted");
        press("Create key", Map.of());
        assertThat(stored("k").value()).isEqualTo("mine");
    }

    @Test
    void copiesOverNoKeyUnseenEvenIfOneRevisionWroteBoth() {
        call("POST", "/key-transactions", """
                {"then":[{"action":"put","key":"a","value":"1"},{"action":"put","key":"b","value":"2"}]}""");
        open("/keys?key=a");
        browser.click("Copy to…");
        press("Create key", Map.of());

        press("Save as version 2", Map.of("key", "b"));

        assertThat(text("#conflict")).contains("already exists");
        assertThat(stored("b").value()).isEqualTo("2");
        press("Save as version 2", Map.of());
        assertThat(stored("b").value()).isEqualTo("1");
    }

    @Test
    void keepsALeaseUnlessToldOtherwise() {
        open("/keys/edit");
        press("Create key", Map.of("key", "k", "ttl", "3600"));
        KeyEntry first = stored("k");
        assertThat(first.ttl()).isEqualTo(Duration.ofHours(1));

        press("Save as version 2", Map.of("content", "edited"));
        assertThat(stored("k").lease()).isEqualTo(first.lease());
        browser.click("Change…");
        press("Save as version 3", Map.of("detach", "true"));

        assertThat(stored("k").lease()).isNull();
    }

    @Test
    void givesARefusedFormBack() {
        for (Map<String, String> wrong : List.of(Map.of("key", ""), Map.of("ttl", "soon"), Map.of("ttl", "9999999999"),
                Map.of("spelling", "BASE64"), Map.of("key", "k".repeat(5000)))) {
            open("/keys/edit?key=k");
            browser.page().selectFirst("#content").text("typed!");

            press("Create key", wrong);

            assertThat(browser.status()).as("%s", wrong).isEqualTo(400);
            assertThat(text("[role=alert]")).isNotEmpty();
            assertThat(text("#content")).isEqualTo("typed!");
        }
    }

    @Test
    void asksAgainBeforeDeletingAnotherValueAndRestoresFromHistory() {
        put("k", "first");
        open("/keys/delete?key=k");
        put("k", "second");

        press("Delete 1 key", Map.of());
        assertThat(text("main")).contains("Not deleted", "second");
        press("Delete 1 key", Map.of());
        assertThat(text("#history")).containsSubsequence("Deleted", "second", "first");
        browser.click("Version 1");
        browser.click("Restore…");
        press("Create key", Map.of());

        assertThat(stored("k").value()).isEqualTo("first");
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(
                browser.open("/console/audit?what=keys&namespace=" + namespace).text()).contains("Delete key"));
        browser.click(namespace + " / k");
        assertThat(text("#content")).isEqualTo("first");
    }

    @Test
    void offersWhatGrantsAllow() {
        List.of("mine/a", "read/a", "hidden/a").forEach(key -> put(key, "value of " + key));
        browser = newBrowser().signIn(userWith("""
                {"role":"editor","kind":"kv","name":"mine/*"},{"role":"reader","kind":"kv","name":"read/*"}"""));

        open("/keys?key=mine/a");
        assertThat(names()).containsExactly("mine/", "a", "read/");
        assertThat(text("#chosen .actions")).isEqualTo("Save as version 2 Copy to… Delete…");
        open("/keys?key=read/a");
        assertThat(text("#chosen .actions")).isEqualTo("Copy to…");
        open("/keys?key=hidden/a");
        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.body()).doesNotContain("value of hidden");
    }

    @Test
    void deletesNeitherAWholeTreeNorInAnotherOne() {
        put("/k", "v3");

        for (String query : List.of("", "?prefix=", "?tree=etcd-v2&key=/k")) {
            open("/keys/delete" + query);
            assertThat(browser.status()).as(query).isEqualTo(404);
        }
        open("/keys?tree=etcd-v2");
        assertThat(text("main")).contains("No keys", "Read-only: only clients of this protocol")
                .doesNotContain("New key");
    }

    @Test
    void showsAndOffersToCopyWhatAClientOfEtcdV2Wrote() {
        String key = "/" + namespace + "/a";
        assertThat(send(withToken(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcdPort() + "/v2/keys" + key
                + "?value=old&ttl=3600")), adminToken()).timeout(PATIENCE).PUT(BodyPublishers.noBody())).statusCode())
                .isEqualTo(201);

        browser.open("/console/ns/default/keys?tree=etcd-v2&prefix=/" + namespace + "/");
        browser.click("a");

        assertThat(text(".whole-value")).isEqualTo("old");
        assertThat(text("#chosen")).contains("Time to live 1 h").doesNotContain("Delete…", "Edit…");
        browser.click("Copy to…");
        assertThat(text("#content")).isEqualTo("old");
    }

    @Test
    void editsKeysOfConsulAndKeepsTheirFlags() {
        String key = namespace + "/orders/data";
        URI consul = URI.create("http://127.0.0.1:" + port(Protocol.CONSUL) + "/v1/kv/" + key + "?flags=42");
        browser.open("/console/ns/default/keys?tree=consul");
        browser.click("New key");
        press("Create key", Map.of("key", "/" + key, "content", "a"));
        assertThat(text("main")).contains("a name before each slash").doesNotContain("Time to live");
        press("Create key", Map.of("key", key));
        send(asAdmin("").uri(consul).PUT(BodyPublishers.ofString("b")));

        press("Save as version 2", Map.of("content", "c"));
        assertThat(text("#conflict")).contains("changed in the meantime");
        press("Save as version 3", Map.of());

        assertThat(text("#facts")).contains("Flags 42");
        assertThat(send(asAdmin("").uri(consul)).body()).contains("\"Flags\":42,\"Value\":\"Yw==\"");
        browser.click("Delete…");
        press("Delete 1 key", Map.of());
        assertThat(send(asAdmin("").uri(consul)).statusCode()).isEqualTo(404);
        open("/keys?tree=consul");
        assertThat(text("main")).contains("use another environment").doesNotContain("New key");
    }

    private static String at(String key) {
        return "/keys/-?key=" + URLEncoder.encode(key, UTF_8);
    }

    private void put(String key, String value) {
        call("PUT", at(key), value);
    }

    private KeyEntry stored(String key) {
        return read(send(here(at(key))), KeyEntry.class);
    }

    private void press(String button, Map<String, String> fields) {
        browser.press(browser.button(button), fields);
    }

    private List<String> names() {
        return browser.page().select(".tree tbody th").eachText();
    }

    private String text(String selector) {
        return browser.page().select(selector).text();
    }
}
