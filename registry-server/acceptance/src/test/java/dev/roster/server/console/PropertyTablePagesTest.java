package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class PropertyTablePagesTest extends ConsoleTest {
    private static final JsonMapper JSON = new JsonMapper();

    @Test
    void publishesSeveralEditsAsOneVersionAndKeepsAllOtherBytes() {
        store("yaml", "# head\r\n\r\npool:\n    size:   '10'  # max\r\n    old: 1\r\nlast: x");
        openTable();
        assertThat(cells()).containsExactly("pool.size|10|max", "pool.old|1|", "last|x|");

        edit("0:pool.size", Map.of("value", "20"));
        press("[name=remove][value=0:pool.old]", Map.of());
        press("#add", Map.of());
        press("#save", Map.of("property", "pool.idle", "value", "on", "note", "why"));

        assertThat(browser.page().select("#changes tbody tr").eachText()).containsExactly("pool.size changed 10 20",
                "pool.idle added not set on", "pool.old deleted 1 not set");
        assertThat(current().path("version").asInt()).isEqualTo(1);
        press("#review", Map.of());
        press("#go-PUBLISH", Map.of());
        assertThat(current().path("version").asInt()).isEqualTo(2);
        assertThat(current().path("content").asString()).isEqualTo(
                "# head\r\n\r\npool:\n    size:   '20'  # max\r\n    # why\r\n    idle: \"on\"\r\nlast: x");
    }

    @Test
    void undoesStepByStep() {
        store("properties", "# about a\na=😀\nb=2\n");
        openTable();
        edit("0:a", Map.of("value", "😁"));
        press("[name=open][value=0:a]", Map.of());
        press("#delete-with-comment", Map.of());
        assertThat(content()).isEqualTo("b=2\n");

        press("#undo", Map.of());
        assertThat(content()).isEqualTo("# about a\na=😁\nb=2\n");
        edit("0:a", Map.of("value", "😂"));
        press("#undo", Map.of());
        assertThat(content()).isEqualTo("# about a\na=😁\nb=2\n");
        press("#undo", Map.of());
        assertThat(browser.page().select("#unpublished, [name=content]")).isEmpty();
    }

    @Test
    void dropsTheOldestUndoStepsOfALargeHistory() {
        String large = "x".repeat(110_000);
        store("properties", "a=1\nb=" + large + "\nc=" + large + "\n");
        openTable();
        edit("0:a", Map.of("value", "2"));
        press("[name=remove][value=0:b]", Map.of());
        press("[name=remove][value=0:c]", Map.of());

        assertThat(browser.page().select("[name=undo]").val().length()).isLessThanOrEqualTo(256 * 1024);
        press("#undo", Map.of());
        assertThat(content()).isEqualTo("a=2\nc=" + large + "\n");
        assertThat(browser.page().select("#undo")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"#save", "#multiline"})
    void warnsOfLeavingWhileTheOpenRowHasInput(String button) {
        store("yaml", "a: &x 1\nb: *x\n");
        openTable();
        press("[name=open][value=0:a]", Map.of());
        assertThat(browser.page().select("[data-unpublished=true]")).isEmpty();

        press(button, Map.of("value", "typed"));
        assertThat(browser.page().select("[data-unpublished=true]")).hasSize(1);

        press("#cancel", Map.of());
        press("#add", Map.of());
        assertThat(browser.page().select("[data-unpublished=true]")).isEmpty();
        press(button, Map.of("property", "x..y"));
        assertThat(browser.page().select("[data-unpublished=true]")).hasSize(1);
    }

    @Test
    void explainsARejectionAndKeepsWhatWasTyped() {
        store("yaml", "a: &x 1\nb: *x\nc: 1\n");
        openTable();
        edit("0:c", Map.of("value", "2"));

        edit("0:a", Map.of("value", "typed"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(browser.page().select("#flaw").text()).contains("other properties would change").endsWith(" b");
        assertThat(browser.page().select("#value").val()).isEqualTo("typed");
        assertThat(content()).contains("c: 2");
        press("#cancel", Map.of());
        press("#add", Map.of());
        press("#save", Map.of("property", "x..y"));
        assertThat(browser.page().select("#flaw").text()).startsWith("Enter a property name");
    }

    @Test
    void neverShowsASecretAndKeepsItUnlessANewOneIsTyped() {
        store("yaml", "password: '{secret}hunter2'\ntoken: open\n");
        openTable();
        assertThat(cells()).containsExactly("password|secret Move to store…|", "token|open|");
        String stored = read("/configs/orders?secrets=cipher").path("content").asString().lines().toList().getFirst();

        edit("0:password", Map.of("note", "rotated yearly"));
        edit("0:token", Map.of("value", "s3cr3t", "secret", "true"));
        assertThat(browser.page().text()).doesNotContain("s3cr3t", "rs1.");
        assertThat(browser.body()).doesNotContain("hunter2");
        press("#review", Map.of());
        press("#go-PUBLISH", Map.of());

        assertThat(read("/configs/orders?secrets=cipher").path("content").asString())
                .startsWith("# rotated yearly\n" + stored + "\ntoken: \"{cipher}rs1.");
        open("/configs/orders/properties?q=s3cr3t");
        assertThat(cells()).isEmpty();
        open("/configs/orders/properties/history?property=token");
        assertThat(browser.body()).doesNotContain("s3cr3t", "rs1.");
    }

    @Test
    void mergesANewerVersionAndFollowsTheRulesOfReview() {
        store("yaml", "a: 1\n\nb: 1\n");
        openTable();
        press("[name=open][value=0:a]", Map.of());
        store("yaml", "a: 1\n\nb: 2\n");
        call("PUT", "/publish-rules", "{\"reviewRequired\":true}");

        press("#save", Map.of("value", "2"));
        assertThat(browser.page().select("#behind").text()).contains("Version 2");
        press("#review", Map.of());
        assertThat(browser.status()).isEqualTo(409);
        press("#merge", Map.of());
        assertThat(browser.page().select("#go-PUBLISH")).isEmpty();
        press("#go-REVIEW", Map.of());

        assertThat(current().path("version").asInt()).isEqualTo(2);
        assertThat(read("/change-sets/1/drafts/orders").path("content").asString()).isEqualTo("a: 2\n\nb: 2\n");

        open("/editor?item=orders&set=1");
        press("#as-table", Map.of());
        edit("0:b", Map.of("value", "3"));
        press("#review", Map.of());
        press("#go-DRAFT", Map.of());
        assertThat(read("/change-sets/1/drafts/orders").path("content").asString()).isEqualTo("a: 2\n\nb: 3\n");
    }

    @Test
    void filtersAndPagesWithoutLosingEdits() {
        store("properties",
                IntStream.range(0, 250).mapToObj(i -> "key" + i + "=" + i).collect(Collectors.joining("\n")));
        openTable();
        press("#next", Map.of());
        assertThat(cells()).hasSize(100).startsWith("key100|100|");

        edit("0:key100", Map.of("value", "x"));
        press("#next", Map.of());
        assertThat(cells()).hasSize(50);
        press("#apply-filter", Map.of("q", "KEY10"));

        assertThat(cells()).hasSize(11).contains("key100 changed|x|");
    }

    @Test
    void showsTheHistoryOfOnePropertyInOneDocument() {
        String prod = "---\nspring.config.activate.on-profile: prod\nmax-size: ";
        for (String text : List.of("other: 1\n", "maxSize: 1\n", "max-size: 1\n" + prod + 7, "max-size: 2\n" + prod + 7,
                "other: 1\n" + prod + 8)) {
            store("yaml", text);
        }
        openTable();

        browser.open(browser.page().select("#properties a").last().attr("href"));
        assertThat(history()).containsExactly("version 5 changed|7|8", "version 3 added|not set|7");
        open("/configs/orders/properties/history?property=max-size");
        assertThat(history()).containsExactly("version 5 deleted|2|not set", "version 4 changed|1|2",
                "version 2 added|not set|1");

        call("PUT", "/history-policy", "{\"maxVersions\":3}");
        store("yaml", "other: 2\n");
        open("/configs/orders/properties/history?property=max-size");
        assertThat(history()).containsExactly("version 5 deleted|2|not set",
                "version 4|unknown: no readable older version|2");
    }

    @Test
    void continuesTheHistoryOfALargeItemOnAnotherPage() {
        for (int i = 1; i <= 6; i++) {
            store("properties", "#" + "x".repeat(1_000_000) + "\na=" + i);
        }
        signInAsAdmin();

        open("/configs/orders/properties/history?property=a");
        assertThat(history()).hasSize(4).endsWith("version 3 changed|2|3");
        browser.click("Older versions");
        assertThat(history()).containsExactly("version 2 changed|1|2", "version 1 added|not set|1");
    }

    @Test
    void offersReadersNoEditsAndOtherFormatsNoTable() {
        store("json", "{\"a\": 1}");
        browser.signIn(userWith("{\"role\":\"reader\"}"));
        open("/configs/orders/properties?open=0:a");
        assertThat(cells()).containsExactly("a|1|");
        assertThat(browser.page().select("#add, #save, [name=remove]")).isEmpty();

        store("text", "words");
        open("/configs/orders");
        assertThat(browser.page().select("#item-tabs a").eachText()).containsExactly("Overview", "History");
        open("/configs/orders/properties");
        assertThat(browser.page().select("#flaw").text()).contains("cannot be shown as a table");
    }

    @Test
    void theApiNamesTheFaultyEdit() {
        store("yaml", "a: 1\n");

        HttpResponse<String> response = send(json(here("/configs/orders/property-edits"), "POST",
                "{\"edits\":[{\"action\":\"delete\",\"name\":\"a\"},{\"action\":\"set\",\"name\":\"b\"}]}"));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("edits[1].value");
    }

    private void openTable() {
        signInAsAdmin();
        open("/configs/orders");
        browser.open(browser.page().select("#item-tabs a").get(1).attr("href"));
    }

    private void edit(String key, Map<String, String> fields) {
        press("[name=open][value=" + key + "]", Map.of());
        press("#save", fields);
    }

    private void press(String selector, Map<String, String> fields) {
        assertThat(browser.page().select(selector)).as(() -> selector + " in " + browser.page().text()).hasSize(1);
        browser.press(browser.page().selectFirst(selector), fields);
    }

    private String content() {
        return browser.page().select("[name=content]").attr("value");
    }

    private List<String> cells() {
        return firstCells("#properties tbody tr:not(.group)");
    }

    private List<String> history() {
        return firstCells("#property-history tbody tr");
    }

    private List<String> firstCells(String rows) {
        return browser.page().select(rows).stream()
                .map(row -> row.children().stream().limit(3).map(Element::text).collect(Collectors.joining("|")))
                .toList();
    }

    private void store(String format, String content) {
        JsonNode current = current();
        HttpResponse<String> response = send(json(current.has("version")
                ? here("/configs/orders").header("If-Match", "\"" + current.path("version") + "\"")
                : here("/configs/orders").header("If-None-Match", "*"), "PUT",
                JSON.writeValueAsString(Map.of("format", format, "content", content))));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    }

    private JsonNode current() {
        return read("/configs/orders");
    }

    private JsonNode read(String path) {
        return JSON.readTree(send(here(path)).body());
    }
}
