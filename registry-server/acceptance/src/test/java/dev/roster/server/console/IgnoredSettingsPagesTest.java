package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceReport;
import org.junit.jupiter.api.Test;

class IgnoredSettingsPagesTest extends ConsoleTest {

    private void registerIgnoring(String id, String settings) {
        register("billing", id, ",\"metadata\":{\"roster.settings.ignored\":\"" + settings + "\"}");
    }

    private ServiceHealth health() {
        return read(send(here("/service-report?consistency=linearizable")), ServiceReport.class).services().getFirst();
    }

    @Test
    void leadsFromTheOverviewToTheAdviceWhileTheInstancesKeepTheirTraffic() {
        registerIgnoring("one", "roster.client.tokn=Did you mean <b>token</b>?|bean 'db'");
        registerIgnoring("two", "roster.client.tokn|bean 'db'");
        signInAsAdmin();

        assertThat(health().healthy()).isEqualTo(2);
        open("");
        assertThat(browser.page().select("section[aria-labelledby=attention]").text())
                .contains("roster.client.tokn, bean 'db' have no effect");
        assertThat(browser.link("See the settings").attr("href")).endsWith("/services/billing#ignored");

        open("/services/billing?show=attention");
        assertThat(browser.page().select("#ignored li").eachText()).containsExactly(
                "roster.client.tokn 2 instances Did you mean <b>token</b>?", "bean 'db' 2 instances");
        assertThat(browser.page().select("#instances").text()).contains("ignores 2 settings");

        open("/services/billing/instances/two");
        assertThat(browser.page().select("#ignored li").eachText()).containsExactly("roster.client.tokn",
                "bean 'db'");
    }

    @Test
    void malformedMetadataIsNoWarning() {
        registerIgnoring("one", "<script>||=advice");
        signInAsAdmin();
        open("/services/billing");

        assertThat(health().concern()).isNull();
        assertThat(browser.page().select("#ignored")).isEmpty();
    }
}
