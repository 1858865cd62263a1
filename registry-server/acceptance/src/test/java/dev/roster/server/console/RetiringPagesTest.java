package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RetiringPagesTest extends ChangesTest {
    @BeforeEach
    void createAnApplication() {
        call("PUT", "/applications/orders", "{}");
        signInAsAdmin();
    }

    @Test
    void showsAnApplicationWithoutInstanceOrItem() {
        call("PUT", "/applications/" + namespace + "-app", "{}");

        for (String page : List.of("/console?q=", "/console/search?q=")) {
            assertThat(browser.open(page + namespace + "-app").select("main a").eachText()).as(page)
                    .contains(namespace + "-app");
        }
        assertThat(browser.open(browser.page().expectFirst("main tbody a").attr("href")).expectFirst("h1").text())
                .contains(namespace + "-app");
    }

    @Test
    void previewsConfirmsAndBringsBack() {
        publish("orders", "size: 1\n");
        register("orders", "orders-1", "");

        open("/applications/orders/retire");
        assertThat(shown("#goes")).contains("service account", "/orders");
        assertThat(shown("#instances")).contains("orders-1");
        push("Retire in " + namespace, Map.of("confirmDeletion", "orders"));

        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(404);
        open("/applications");
        assertThat(shown("#retired")).contains("orders");
        push("Bring back");
        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(200);
    }

    @Test
    void listsTheTokensOfARemovedPersonBeforeAndAfter() {
        String lena = userWith("{\"role\":\"admin\"}");
        assertThat(send(json(
                as(get("/api/v1/namespaces/" + namespace + "/applications/orders/tokens"), lena,
                        "correct horse battery"),
                "POST",
                "{\"description\":\"for the pods\"}")).statusCode()).isEqualTo(201);
        open("/applications/orders");
        assertThat(shown("main")).contains("issued by " + lena);

        browser.open("/console/users/" + lena + "?delete=true");
        assertThat(shown("#issued")).contains(namespace + ":orders", "for the pods", "stay valid");
        push("Delete user");

        assertThat(shown("main")).contains("Only the tokens that " + lena + " issued", "for the pods");
    }

    @Test
    void grantsAndRevokesOnAPattern() {
        String eve = user("eve", "none");
        open("/access");
        push("Grant access", Map.of("name", eve, "pattern", namespace + "*"));
        open("/access");
        assertThat(shown("main table")).contains("through " + namespace + "*");

        browser.open(browser.page().expectFirst("main td.end a").attr("href"));
        browser.click("Revoke…");
        push("Revoke");

        assertThat(send(here("/grants")).body()).doesNotContain(eve);
    }
}
