package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SearchPagesTest extends ConsoleTest {

    @BeforeEach
    void fill() {
        register("old-quokka-feed", "a", "");
        register("other", "Quokka-1", "");
        publish("the-quokka", "a: 1\n");
        publish("zoo", "a: 1\nquokka.size: 2\nhost: quokka.internal\n");
    }

    @Test
    void findsEveryKindByAnyPartWhateverTheCase() {
        browser.signIn(userWith("{\"role\":\"editor\"}")).open("/console/search?q=UOKK");

        assertThat(browser.page().select(".verdict").text()).isEqualTo("5 results in 1 environment.");
        assertThat(browser.page().select("tbody th").eachText()).containsExactly("old-quokka-feed", "the-quokka",
                "zoo:2", "zoo:3", "Quokka-1");
        assertThat(browser.page().select("mark").eachText()).hasSize(5).containsOnly("uokk");
        assertThat(browser.link("zoo:3").attr("href")).isEqualTo("/console/ns/" + namespace + "/configs/zoo?line=3#L3");
        assertThat(browser.link("Edit").attr("href")).endsWith("/editor?item=the-quokka");
        assertThat(browser.page().select("tr:contains(zoo:3) .end a").attr("href")).endsWith("/editor?item=zoo&line=3");
        assertThat(browser.open("/console/search/hits?q=UOKK").select("[role=option]")).hasSize(5);
    }

    @Test
    void findsAndOffersOnlyWhatSomebodyMay() {
        browser.signIn(userWith("{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"zoo\"}"));
        browser.open("/console/search?q=quokka");

        assertThat(browser.page().select(".verdict").text()).isEqualTo("2 results in 1 environment.");
        assertThat(browser.page().select("main").text()).doesNotContain("Edit", "Replace");
    }

    @Test
    void findsTheApplicationsThatReadAPropertyForThoseWhoMayReadThem() {
        for (String application : List.of("zoo", "hidden")) {
            send(asAdmin("/api/v1/namespaces/" + namespace + "/config-metadata/" + application)
                    .header("Content-Type", "application/octet-stream")
                    .POST(BodyPublishers.ofString("{\"properties\": [{\"name\": \"wombat.max-size\"}]}")));
        }
        browser.signIn(userWith("{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"zoo\"}"));

        browser.open("/console/search?q=wombat.maxSize");

        assertThat(browser.page().select(".verdict").text()).isEqualTo("1 result in 1 environment.");
        assertThat(browser.page().select("tbody tr").eachText())
                .containsExactly("zoo " + namespace + " wombat.max-size");
    }

    @Test
    void leadsThroughManyHitsByPages() {
        publish("many", IntStream.range(0, 130).mapToObj(i -> "p" + i + ": a+b&c\n").collect(Collectors.joining()));
        signInAsAdmin().open("/console/search?q=a%2Bb%26c&in=" + namespace);

        assertThat(browser.page().select("tbody tr")).hasSize(20);
        assertThat(browser.click("Show all 130").select("tbody tr")).hasSize(100);
        assertThat(browser.click("Next page").select("tbody tr")).hasSize(30);
    }

    @Test
    void saysHowToSearchWhenNothingIsFound() {
        signInAsAdmin().open("/console/search?q=%3Cb%3Enowhere&in=" + namespace);

        assertThat(browser.page().select("h1").text()).isEqualTo("<b>nowhere");
        assertThat(browser.page().select("main").text()).contains("No results.", "Search all environments");
        assertThat(browser.open("/console/search").select("main").text()).contains("Enter any part of a name");
    }
}
