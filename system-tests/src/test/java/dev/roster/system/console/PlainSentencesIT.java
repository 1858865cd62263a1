package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pages speak in the words and the language of their reader, not in those of the API. */
@Tag("long")
class PlainSentencesIT {
    private static final String HERE = "/console/ns/default";

    private static RosterProcess server;
    private static Chromium chromium;
    private static Caller admin;
    private ConsoleBrowser console;

    @BeforeAll
    static void start() {
        server = RosterProcess.builder().startTimeout(Duration.ofMinutes(5)).build();
        server.start().awaitReady();
        chromium = new Chromium();
        admin = new Caller(RosterClient.builder().addresses(List.of(server.address()))
                .requestTimeout(Duration.ofMinutes(1))
                .credentials(Credentials.user("admin", server.adminPassword())).build());
        admin.publish("orders", 0, "size: 1\n", "");
        admin.put("/configs/roster.flags.orders", Map.of("format", "json", "content", """
                {"flags": {"cart": {"state": "ENABLED", "variants": {"on": true}, "defaultVariant": "on"}}}"""));
    }

    @AfterAll
    static void stop() {
        admin.client().close();
        chromium.close();
        server.close();
    }

    @BeforeEach
    void signIn() {
        console = chromium.window(server.address(), false);
        console.signIn("admin", server.adminPassword());
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void saysEnvironment() {
        console.open("/console/namespaces");

        assertThat(console.page().locator("h1")).hasText("Environments");
        assertThat(console.main()).not().containsText(Pattern.compile("amespace"));
    }

    @Test
    void showsNoInternalName() {
        console.open(HERE + "/configs/roster.flags.orders/history");

        assertThat(console.page().locator("h1")).containsText("Flag set of orders");
    }

    @Test
    void showsNoMaskAsAValue() {
        check("size: 1\npassword: \"{secret}long enough\"\n");

        assertThat(console.page().locator("#reach")).containsText("password");
        assertThat(console.page().locator("#reach")).not().containsText("{cipher}");
    }

    @Test
    void warnsInSentences() {
        check("size: 1\nSERVER_PORT: 80\n");

        assertThat(console.page().locator("#findings [lang=en]")).containsText("underscores for dots. Use ");
    }

    @Test
    void translatesWhatAFieldAccepts() {
        console.chooseLanguage("zh");
        console.open(HERE + "/effective?application=orders&profiles=a%2Fb");

        assertThat(console.page().locator(".refusal")).containsText("该值无效");
        assertThat(console.page().locator(".refusal [lang=en]")).containsText("Use ");
    }

    private void check(String content) {
        console.open(HERE + "/editor?item=orders");
        console.page().fill("textarea[name=content]", content);
        console.compare();
    }
}
