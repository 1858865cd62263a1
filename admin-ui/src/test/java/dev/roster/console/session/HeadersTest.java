package dev.roster.console.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.console.fake.PageTest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeadersTest extends PageTest {

    @ParameterizedTest
    @ValueSource(strings = {"/console/sign-in", "/console/ns/default", "/console/nowhere", "/", "/console/users"})
    void restrictsWhatPagesMayLoad(String path) {
        browser.signIn("admin");
        browser.get(path);

        assertThat(browser.header("Content-Security-Policy")).isEqualTo(
                "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
                        + "form-action 'self'; frame-ancestors 'none'; base-uri 'none'");
        assertThat(browser.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(browser.header("X-Frame-Options")).isEqualTo("DENY");
        assertThat(browser.header("Referrer-Policy")).isEqualTo("same-origin");
        assertThat(browser.header("Cross-Origin-Opener-Policy")).isEqualTo("same-origin");
    }

    @Test
    void letsNoCacheKeepPages() {
        browser.open("/console/sign-in");
        assertThat(browser.header("Cache-Control")).isEqualTo("no-store");

        browser.signIn("admin");
        assertThat(browser.header("Cache-Control")).isEqualTo("no-store");
    }

    @Test
    void compressesPagesButNoAnswersToForms() {
        browser.open("/console/sign-in");
        browser.with("Accept-Encoding", "gzip").submit("form[action=/console/sign-in]", Map.of("username", "nobody"));
        assertThat(browser.header("Content-Encoding")).isEmpty();

        browser.get("/console/sign-in");
        assertThat(browser.header("Content-Encoding")).isEqualTo("gzip");
    }

    @Test
    void givesStylesToStrangersAndLetsBrowsersAskWhetherTheyChanged() {
        browser.get("/console/assets/base.css");

        assertThat(browser.status()).isEqualTo(200);
        assertThat(browser.header("Content-Type")).startsWith("text/css");
        assertThat(browser.header("Cache-Control")).isEqualTo("no-cache");
        assertThat(browser.header("Last-Modified")).isEmpty();
        String tag = browser.header("ETag");
        assertThat(tag).matches("\"[0-9a-f]{32}\"");

        browser.with("If-None-Match", tag).get("/console/assets/base.css");
        assertThat(browser.status()).isEqualTo(304);
    }

    @Test
    void compressesScriptsAndKnowsTheirTags() {
        browser.with("Accept-Encoding", "gzip").get("/console/assets/modules/syntax.js");
        assertThat(browser.header("Content-Encoding")).isEqualTo("gzip");

        browser.with("If-None-Match", browser.header("ETag")).get("/console/assets/modules/syntax.js");
        assertThat(browser.status()).isEqualTo(304);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/console/assets/", "/console/assets/nothing.css",
            "/console/assets/..%2fmessages.properties",
            "/console/assets/%2e%2e/templates/console/layout/page.html"})
    void givesNothingElse(String path) {
        browser.get(path);

        assertThat(browser.status()).isBetween(400, 404);
    }
}
