package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.IssuedToken;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndingTokensPagesTest extends ConsoleTest {

    @Test
    void warnsOfATokenThatRenewalWillNotSave() {
        issue("orders", "P3D");
        issue("stock", "P300D");
        String lead = user(namespace + "-lead", "none");
        call("PUT", "/grants/user:" + lead, "{\"grants\":[{\"role\":\"admin\"}]}");
        browser.signIn(lead);

        open("/applications");
        assertThat(browser.page().select("tbody th").eachText()).containsExactly("orders token expires soon", "stock");
        open("/applications/stock");
        assertThat(browser.page().select("#ending")).isEmpty();
        open("/applications/orders");
        assertThat(browser.page().select("#ending").text()).startsWith("A token of this application expires at 2");

        assertThat(browser.page().select("tr:contains(expires soon) th .name").eachText()).containsExactly("orders");
        browser.open("/console/tokens");
        assertThat(browser.page().select("tr:contains(expires soon) th .name").eachText()).containsExactly("orders");
    }

    @Test
    void listsATokenInUseOnBothOverviewsForThoseWhoReadItsApplication() {
        String orders = issue("orders", "P3D");
        send(withToken(get("/api/v1/identity"), issue("stock", "P3D")));
        browser.signIn(userWith("{\"role\":\"editor\",\"kind\":\"owner\",\"name\":\"orders\"}"));
        assertThat(browser.page().select("[aria-labelledby=attention]")).as("unused, or of others").isEmpty();

        send(withToken(get("/api/v1/identity"), orders));

        for (String page : List.of("/console", "/console/ns/" + namespace)) {
            assertThat(browser.open(page).select("[aria-labelledby=attention] tbody tr").eachText()).singleElement()
                    .asString().contains("orders", "Its token expires in 2 days");
        }
        assertThat(browser.click("Replace the token").select("#ending").text()).startsWith("A token of this");
    }

    private String issue(String application, String renewableFor) {
        call("PUT", "/applications/" + application, "{}");
        return read(call("POST", "/applications/" + application + "/tokens",
                "{\"description\":\"" + application + "\",\"renewableFor\":\"" + renewableFor + "\"}"),
                IssuedToken.class).secret();
    }
}
