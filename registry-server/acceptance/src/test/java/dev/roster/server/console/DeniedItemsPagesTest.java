package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.ConcernKind;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceNeed;
import dev.roster.api.registry.ServiceReport;
import dev.roster.api.security.Grant;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Role;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the service report and the console make of an instance that may not read some of its configuration. */
class DeniedItemsPagesTest extends ConsoleTest {

    private void registerDenied(String items) {
        register("billing", "one", ",\"metadata\":{\"roster.config.denied\":\"" + items + "\"}");
    }

    private ServiceHealth health() {
        return read(send(here("/service-report?consistency=linearizable")), ServiceReport.class).services().getFirst();
    }

    private List<Grant> grants(String where) {
        return read(send(asAdmin("/api/v1/namespaces/" + where + "/grants/application:" + namespace + ":billing")),
                HolderGrants.class).grants();
    }

    private static Grant reader(String item) {
        return new Grant(Role.READER, Grant.Kind.ITEMS, item);
    }

    @Test
    void warnsInTheReportWhileTheInstanceKeepsItsTraffic() {
        registerDenied("billing-prod,shared/limits");

        ServiceHealth health = health();

        assertThat(health.need()).isEqualTo(ServiceNeed.ATTENTION);
        assertThat(health.healthy()).isEqualTo(1);
        assertThat(health.concern()).extracting("kind", "check", "detail").containsExactly(ConcernKind.WARNING,
                "config-access", "access to configuration is denied; it needs reader on items/billing-prod, "
                        + "items/limits in namespace shared");

        register("billing", "one", "");
        assertThat(health().concern()).isNull();
    }

    @Test
    void leadsAnAdminFromTheOverviewToTheExactGrants() {
        String other = namespace + "-shared";
        call("PUT", "/applications/billing", "{}");
        call("PUT", "/grants/application:" + namespace + ":billing",
                "{\"grants\":[{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"earlier\"}]}");
        registerDenied("application-prod,billing-prod,billing*," + other + "/limits");
        signInAsAdmin();
        open("/services/billing/instances/one");
        assertThat(browser.page().select("#denied li .name").eachText()).containsExactly("application-prod",
                "billing-prod", "limits");
        open("/services/billing?show=attention");
        assertThat(browser.page().select("#instances").text()).contains("may not read application-prod, billing-prod");
        open("");
        assertThat(browser.page().select("section[aria-labelledby=attention]").text())
                .contains("the item billing-prod");
        assertThat(browser.link("Review the grant").attr("href")).endsWith("/services/billing#denied");
        open("/services/billing");

        browser.press(browser.button("Grant to billing"), Map.of());

        assertThat(browser.notice()).startsWith("“billing” may read the items now.");
        assertThat(grants(namespace)).containsExactlyInAnyOrder(reader("earlier"), reader("application-prod"),
                reader("billing-prod"));
        assertThat(send(asAdmin("/api/v1/namespaces/" + other + "/grants")).body()).doesNotContain("limits");
        assertThat(browser.page().select("#denied form")).isEmpty();
        assertThat(browser.page().select("#denied").text()).contains("Granted.");
    }

    @Test
    void offersOnlyTheItemsOfTheApplicationItself() {
        call("PUT", "/applications/billing", "{}");
        call("PUT", "/applications/billing-api", "{}");
        registerDenied("billing-prod,billing-api,billing-api-prod,billingx,payroll,others/billing-prod");
        signInAsAdmin();

        open("/services/billing");

        assertThat(browser.page().select("#denied input[name=items]").val()).isEqualTo(namespace + "/billing-prod");
        assertThat(browser.page().select("#denied").text()).contains("The names come from the instances");
        assertThat(browser.page().select("#denied li a").eachAttr("href")).hasSize(5)
                .contains("/console/ns/others/access", "/console/ns/" + namespace + "/access");

        call("PUT", "/applications/billing-prod", "{}");
        browser.press(browser.button("Grant to billing"), Map.of());

        assertThat(send(here("/grants")).body()).doesNotContain("\"billing-prod\"");
    }

    @Test
    void keepsTheOfferOutOfLiveRefreshes() {
        call("PUT", "/applications/billing", "{}");
        registerDenied("billing-prod");
        signInAsAdmin();

        for (String page : List.of("/services/billing", "/services/billing/instances/one")) {
            open(page);
            assertThat(browser.page().select("#denied form")).hasSize(1);
            assertThat(browser.page().select("[data-live] #denied")).isEmpty();
        }
    }

    @Test
    void offersNothingToAnEditorNorInANamespaceOfOthers() {
        call("PUT", "/applications/billing", "{}");
        registerDenied("billing-prod,others/limits");

        browser.signIn(userWith("{\"role\":\"editor\"}"));
        open("/services/billing");
        assertThat(browser.page().select("#denied").text()).contains("Reader billing-prod", "An admin of");
        assertThat(browser.page().select("#denied form")).isEmpty();

        browser = newBrowser().signIn(userWith("{\"role\":\"admin\"}"));
        open("/services/billing");
        assertThat(browser.page().select("#denied input[name=items]").val()).isEqualTo(namespace + "/billing-prod");
        assertThat(browser.page().select("#denied").text()).contains("An admin of");
    }

    @Test
    void offersNothingWithoutAnApplicationOfThatName() {
        registerDenied("billing-prod");
        signInAsAdmin();

        open("/services/billing");

        assertThat(browser.page().select("#denied").text()).contains("There is no application “billing”");
        assertThat(browser.page().select("#denied form")).isEmpty();
    }
}
