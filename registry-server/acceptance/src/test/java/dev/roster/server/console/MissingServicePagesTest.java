package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MissingServicePagesTest extends ConsoleTest {
    private static final String SENTENCE = "api-gateway calls vets-service, which has no instance.";

    private String text(String path) {
        open(path);
        return browser.page().select("main").text();
    }

    private void callVets() {
        call("POST", "/services/api-gateway/call-reports", "{\"calls\":[],\"withoutInstance\":{\"vets-service\":6}}");
    }

    @Test
    void namesAServiceThatNeverRegisteredUntilItHasAnInstance() {
        callVets();
        browser.signIn(userWith("{\"role\":\"editor\"}"));

        browser.open("/console");
        assertThat(browser.page().select("section[aria-labelledby=attention]").text()).contains(SENTENCE);
        assertThat(text("")).contains("1 thing needs attention", SENTENCE);
        assertThat(browser.link("See its callers").attr("href")).endsWith("/dependencies?service=vets-service");
        assertThat(text("/services")).contains("vets-service", "No instance called by api-gateway");
        assertThat(text("/dependencies?service=api-gateway")).contains(SENTENCE);
        assertThat(text("/dependencies?service=other")).doesNotContain(SENTENCE);
        assertThat(text("/services/vets-service")).contains(SENTENCE).doesNotContain("is defined", "Retire");

        register("vets-service", "one", "");

        assertThat(text("")).doesNotContain(SENTENCE);
        assertThat(text("/services")).doesNotContain("called by");
    }

    @Test
    void namesTheCallersOfADefinedService() {
        call("PUT", "/services/vets-service/definition", "{}");
        callVets();
        signInAsAdmin();

        assertThat(text("/services/vets-service")).contains(SENTENCE, "Retire");
    }
}
