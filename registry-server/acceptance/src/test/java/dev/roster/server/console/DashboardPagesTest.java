package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.overview.Finding;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.InProgress;
import dev.roster.api.overview.NamespaceStatus;
import dev.roster.api.overview.Overview;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dashboard, the list of namespaces, and the API behind both. */
class DashboardPagesTest extends ConsoleTest {
    private static final String DOWN = ",\"status\":\"down\"";

    @Test
    void leadsFromSigningInToTheCauseInAnyNamespace() {
        String first = namespace;
        call("PUT", "/services/planned/definition", "{}");
        String user = userWith("{\"role\":\"reader\"}");
        namespace = first + "-eu";
        register("orders", "a", "");
        register("orders", "b", DOWN);
        publishAndFail("limits");
        call("PUT", "/grants/user:" + user, "{\"grants\":[{\"role\":\"reader\"}]}");

        browser.signIn(user);

        assertThat(browser.page().select("h1, .verdict").eachText()).containsExactly("3 things need attention",
                "In 2 of 2 environments.");
        assertThat(browser.page().select("#attention + table tbody th").eachText()).containsExactly(
                "Down: orders in " + namespace,
                "Warning: limits config item in " + namespace, "Warning: planned in " + first);
        assertThat(browser.page().select("#attention + table tbody td:last-child a").eachAttr("href")).containsExactly(
                "/console/ns/" + namespace + "/services/orders?show=attention",
                "/console/ns/" + namespace + "/configs/limits#clients",
                "/console/ns/" + first + "/services/planned");
        browser.click("Show all 2");
        assertThat(browser.rows("#namespaces")).containsExactly(
                List.of(namespace, "Down: 2 findings", "1", "1 of 2", "1", "Reader", "No review needed"),
                List.of(first, "Warning: 1 finding", "1", "0 of 0", "0", "Reader", "No review needed"));
        assertThat(browser.click("Name").select("tbody th").eachText()).containsExactly(first, namespace);
    }

    @Test
    void looksTheSameWhateverGrantsHide() {
        String user = userWith("{\"role\":\"reader\",\"kind\":\"services\",\"name\":\"cart\"},"
                + "{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"cart*\"}");
        browser.signIn(user);
        List<String> before = pages();

        register("orders", "a", DOWN);
        publishAndFail("orders");
        namespace += "-other";
        register("cart", "a", DOWN);

        assertThat(pages()).isEqualTo(before);
    }

    @Test
    void countsAsTheOverviewOfTheNamespaceDoes() {
        namespace += "-counted";
        register("orders", "a", DOWN);
        register("cart", "a", "");
        publish("unused", "a: 1\n");
        publishAndFail("limits");
        publishAndFail("removed");
        assertThat(send(here("/configs/removed?confirm=removed").header("If-Match", "\"1\"").DELETE()).statusCode())
                .isLessThan(300);

        GlobalOverview all = overview("");

        assertThat(all.counts()).isEqualTo(read(send(here("/overview")), Overview.class).counts());
        assertThat(all.namespaces()).containsExactly(new NamespaceStatus(namespace, all.counts(), 1, 0));
        assertThat(all.findings()).extracting(Finding::name).containsExactly("orders", "limits");
        assertThat(overview("&findings=1&limit=0")).usingRecursiveComparison().ignoringFields("revision")
                .isEqualTo(
                        new GlobalOverview(0, 1, 1, all.counts(), all.findings().subList(0, 1), List.of(),
                                new InProgress(List.of(), List.of()), null, null,
                                List.of()));
    }

    @ParameterizedTest
    @CsvSource({"order=size,order", "limit=1001,limit", "findings=201,findings", "offset=-1,offset"})
    void namesTheParameterThatIsWrong(String query, String field) {
        assertThat(problem(send(asAdmin("/api/v1/overview?" + query))).detail()).contains(field);
    }

    private GlobalOverview overview(String more) {
        return read(send(asAdmin("/api/v1/overview?contains=" + namespace + more)), GlobalOverview.class);
    }

    private List<String> pages() {
        return Stream.of("/console", "/console/namespaces").map(path -> {
            browser.open(path).select(".live").remove();
            return browser.page().body().text();
        }).toList();
    }

    private void publishAndFail(String item) {
        publish(item, "a: 1\n");
        call("PUT", "/config-reports/of-" + item, """
                {"items": [{"name": "%s", "fetchedVersion": 1, "appliedVersion": 0,
                  "errors": [{"property": "a", "message": "no duration"}]}]}""".formatted(item));
    }
}
