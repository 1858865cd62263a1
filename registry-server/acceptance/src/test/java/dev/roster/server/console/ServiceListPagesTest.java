package dev.roster.server.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

class ServiceListPagesTest extends ConsoleTest {

    @Test
    void tellsHowToRegisterTheFirstInstance() {
        signInAsAdmin();
        open("/services");

        assertThat(browser.page().select("main h2").text()).isEqualTo("No service has registered here yet");
        assertThat(browser.page().select("#curl").text()).startsWith("curl -X PUT -u admin")
                .contains("-d '{\"host\":\"127.0.0.1\",\"port\":8080}'")
                .endsWith(port() + "/api/v1/namespaces/" + namespace + "/services/hello/instances/hello-1");
    }

    @Test
    void teachesTheStarterFirstAsTheQuickstartDoes() throws IOException {
        String quickstart = Files.readString(Path.of("../../docs/start/quickstart.md"));
        String server = "http://127.0.0.1:" + port();
        signInAsAdmin();
        open("/services");

        assertThat(browser.page().select("pre").eachAttr("id")).containsExactly("dependency", "properties", "token",
                "curl");
        assertThat(quickstart).contains(browser.page().selectFirst("#properties").wholeText()
                .replace(server + "\n    namespace: " + namespace, "http://127.0.0.1:7400"));
        assertThat(quickstart).contains(browser.page().selectFirst("#dependency").wholeText().lines().map(String::strip)
                .filter(line -> !line.startsWith("<version>")).toList());
        assertThat(browser.page().select("#token").text())
                .isEqualTo("bin/roster app inventory --file=token --url=" + server + " --namespace=" + namespace);
        assertThat(quickstart).contains("bin/roster app inventory --file=");
    }

    @Test
    void putsProblemsFirstAndCountsWhatEachFilterShows() {
        register("billing", "a", "");
        register("cart", "a", ",\"status\":\"draining\"");
        register("orders", "a", ",\"version\":\"1\"");
        register("orders", "b", ",\"version\":\"2\",\"status\":\"down\"");
        call("PUT", "/services/cart/definition", "{\"owner\":\"R&D +1\"}");
        signInAsAdmin();
        open("/services");

        assertThat(browser.page().select(".verdict").text()).isEqualTo("1 of 3 needs attention.");
        assertThat(names()).containsExactly("orders", "cart", "billing");
        assertThat(browser.rows("table").get(1)).startsWith("orders", "1 of 2", "1 down all with version 2",
                "1 ×1 · 2 ×1");
        browser.click("Service");
        assertThat(names()).containsExactly("billing", "cart", "orders");
        browser.click("Need attention 1");
        assertThat(names()).containsExactly("orders");
        browser.click("All 3");
        browser.click("R&D +1 1");
        assertThat(names()).containsExactly("cart");
    }

    @Test
    void findsAnyPartOfANameAndOffersNearOnes() {
        register("users", "a", "");
        register("orders", "a", "");
        signInAsAdmin();
        open("/services");

        browser.press(browser.button("Filter"), Map.of("q", " SER "));
        assertThat(names()).containsExactly("users");
        assertThat(browser.page().select("#filter").val()).isEqualTo("SER");

        browser.press(browser.button("Filter"), Map.of("q", "ordrs"));
        assertThat(browser.page().select("main h2").text()).isEqualTo("Nothing matches");
        assertThat(browser.click("orders").select("h1").text()).isEqualTo("orders");
    }

    @Test
    void goesOnBehindTheSameServiceWhileTheListChanges() {
        IntStream.rangeClosed(100, 200).forEach(i -> register("s-" + i, "a", ""));
        signInAsAdmin();
        open("/services?q=s-");
        assertThat(names()).hasSize(100);
        register("s-0", "a", "");

        browser.click("Next page");

        assertThat(names()).containsExactly("s-200");
        assertThat(browser.page().select("#filter").val()).isEqualTo("s-");
        browser.click("First page");
        assertThat(names()).startsWith("s-0");
    }

    @Test
    void showsAndOffersOnlyWhatWasGranted() {
        register("cart", "a", "");
        register("orders", "a", "");
        call("PUT", "/grants/user:" + user("services-cart", "none"),
                "{\"grants\":[{\"role\":\"editor\",\"kind\":\"services\",\"name\":\"cart*\"}]}");
        browser.signIn("services-cart");

        open("/services");
        assertThat(names()).containsExactly("cart");
        browser.click("cart");
        assertThat(browser.page().select("main").text()).contains("Drain…").doesNotContain("Host maintenance…",
                "Effective configuration");
        open("/services/orders");
        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.page().select("h1").text()).isEqualTo("Access denied");
    }

    @Test
    void saysWhatTheServerDoesNotAccept() {
        signInAsAdmin();
        open("/services?show=odd");

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("main").text()).contains("need This value is not valid. Use one of attention",
                "Request");
    }

    private List<String> names() {
        return browser.page().select("tbody th a").eachText();
    }
}
