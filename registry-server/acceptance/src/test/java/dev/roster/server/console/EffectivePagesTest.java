package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What an application ends up with, here and elsewhere. */
class EffectivePagesTest extends CatalogTest {

    @Test
    void tellsFromWhichLineAValueComes() {
        publish("orders-api", "");
        publish("orders-prod", "");
        publish("application-eu", "greeting: Grüß dich\n");
        publish("orders", "pool-size: 20\n");
        publish("orders-eu", "# Europe\npool-size: 40\n");
        report("orders-1", 1, 1);
        becomeReader();
        open("/effective");
        assertThat(textsOf("#applications a")).containsExactly("orders", "orders-api");

        browser.click("orders");
        assertThat(textOf(".verdict")).isEqualTo("2 properties from 3 items; 1 overrides another value.");
        filter("Pool size");
        assertThat(browser.rows("#properties table"))
                .containsExactly(List.of("pool-size", "40", "orders-eu:2", "20 orders:1"));
        assertThat(browser.link("orders-eu:2").attr("href"))
                .endsWith("/configs/orders-eu?application=orders&profiles=eu#L2");
        browser.click("Download as properties");
        assertThat(browser.body().lines()).contains("pool-size=40", "greeting=Gr\\u00FC\\u00DF dich");
    }

    @Test
    void showsWhatAnInstanceGetsFromAGrayRelease() {
        publish("orders", "a: 1\n");
        tryAfter(1, "a: 2");
        open("/effective?application=orders&instance=orders-0");

        assertThat(textOf("#properties tbody")).isEqualTo("a 2 gray orders:1");
        assertThat(browser.link("orders:1").attr("href")).endsWith("/versions/2#L1");
    }

    @Test
    void findsTheGrayVersionOfAnInstanceByEitherOfItsIds() {
        publish("orders", "a: 1\n");
        tryAfter(1, "a: 2");
        call("PUT", "/config-reports/orders:vm:8080", """
                {"application":"orders","service":"orders","instance":"orders-0",
                 "items":[{"name":"orders","fetchedVersion":2,"appliedVersion":2}]}""");

        for (String id : List.of("orders-0", "orders:vm:8080")) {
            open("/effective?application=orders&instance=" + id);
            assertThat(textOf("#properties tbody")).as(id).isEqualTo("a 2 gray orders:1");
        }
    }

    @Test
    void tellsWhatOnlyTheApplicationKnows() {
        publish("orders", "url: jdbc:${HOST}\n---\nspring.config.activate.on-cloud-platform: kubernetes\na: 1\n");
        register("orders", "orders-1", ",\"metadata\":{\"spring-boot.version\":\"3.5.1\"}");
        open("/effective?application=orders");

        assertThat(textOf("#properties tbody"))
                .isEqualTo("url jdbc:${HOST} HOST depends on the application's environment orders:1");
        assertThat(browser.rows("#documents table"))
                .containsExactly(List.of("orders:3", "no", "cloud platform kubernetes"));
        assertThat(textOf("main")).contains("Resolved as in Spring Boot", "3.5.1, which may resolve it");
    }

    @Test
    void reachesPropertiesBeyondWhatOneAnswerHolds() {
        publish("orders",
                IntStream.range(0, 20_000).mapToObj(number -> "p" + number + ": 1\n").collect(Collectors.joining())
                        + "z: 1");
        open("/effective?application=orders");
        assertThat(textOf("main")).contains("There are more properties");

        browser.submit("form.ask-for", Map.of("prefix", "z"));
        assertThat(browser.link("orders:20001").attr("href")).endsWith("line=20001#L20001");
    }

    @Test
    void keepsTheFormWhenANameIsImpossible() {
        for (String page : List.of("/effective", "/compare")) {
            open(page + "?application=..");
            assertThat(browser.status()).isEqualTo(400);
            assertThat(textOf(".refusal")).contains("application");
            assertThat(browser.page().select("#application").val()).isEqualTo("..");
        }
    }

    @Test
    void comparesWithTheNearestNamespaceThatHasTheApplication() {
        String shop = namespace;
        namespace = shop + "-staging";
        publish("other", "");
        namespace = shop + "-test";
        publish("orders", "same: 1\npool: 5\ndebug: true\n");
        namespace = shop + "-prod";
        publish("orders", "same: 1\n");
        publish("orders-eu", "pool: 40\n");
        report("orders-1", 1, 1);
        open("/configs/orders");
        browser.click("Compare or copy to…");

        assertThat(textOf(".verdict")).isEqualTo("2 properties differ. 1 is the same.");
        assertThat(differences()).containsExactly(List.of("debug", "not set", "true orders:3"),
                List.of("pool", "40 orders-eu:1", "5 orders:2"));
        browser.click("Swap sides");
        browser.click("Only in " + shop + "-test (eu) 1");
        assertThat(differences()).containsExactly(List.of("debug", "true orders:3", "not set"));
    }

    /** Returns each property with its two values. */
    private List<List<String>> differences() {
        return browser.rows("#differences").stream().map(row -> row.subList(1, 4)).toList();
    }

    @Test
    void showsNoSecretOnAnyPage() {
        publish("orders", "password: '{secret}hunter1'\n");
        publishAfter(1, "orders", "password: '{secret}hunter2'\n");
        publish("orders-eu", "password: '{secret}hunter3'\n");

        for (String page : List.of("/configs/orders", "/configs/orders/versions/1/content",
                "/configs/orders/compare?from=1&to=2",
                "/effective?application=orders", "/effective/properties?application=orders",
                "/compare?application=orders&toProfiles=eu&to=" + namespace)) {
            open(page);
            assertThat(browser.body()).as(page).containsAnyOf("{cipher}***", ">secret<").doesNotContain("hunter");
        }
    }
}
