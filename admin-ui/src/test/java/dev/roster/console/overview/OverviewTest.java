package dev.roster.console.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.console.fake.FakeRoster;
import dev.roster.console.fake.PageTest;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverviewTest extends PageTest {

    @Test
    void countsNothingInAnEmptyNamespace() {
        browser.signIn("reader").open("/console/ns/default");

        assertThat(browser.page().select("h1").text()).isEqualTo("default is empty");
        assertThat(browser.page().select("a[href$=/editor]")).isEmpty();
    }

    @Test
    void offersFirstStepsOnAnEmptyServer() {
        browser.signIn("mira");

        assertThat(browser.location()).isEqualTo("/console");
        assertThat(browser.page().select(".nav [aria-current=page]").eachText()).containsExactly("Applications");
        assertThat(browser.page().select("#first-steps a").eachAttr("href")).containsExactly(
                "/console/ns/default/services", "/console/ns/default/editor", "/console/ns/default/imports");
    }

    @Test
    void showsTheMembersAndWhoLeads() {
        server.setCluster(new ClusterStatus("0c8d9f61-3b3c-4f0e-9a55-6f1b2f9f3d10", "member-2", "member-1", 7, 4711,
                List.of(new ClusterStatus.Member("member-1", "10.0.0.1:7401", true, true),
                        new ClusterStatus.Member("member-2", "10.0.0.2:7401", true, true),
                        new ClusterStatus.Member("member-3", "10.0.0.3:7401", true, false)),
                1, null, null, null));

        browser.signIn("reader");

        assertThat(browser.page().select("[aria-labelledby=members] li").eachText()).containsExactly("member-1 Leader",
                "member-2 This member Follower", "member-3 Unreachable");
        assertThat(browser.page().select("[role=alert]").text())
                .isEqualTo("1 member is unreachable from this member.");
        assertThat(browser.page().select("h1").text()).isEqualTo("1 thing needs attention");
    }

    @Test
    void showsAStalledMember() {
        server.setCluster(new ClusterStatus(null, "member-1", "member-1", 7, 4711,
                List.of(new ClusterStatus.Member("member-1", null, true, true, null, null, false, null, null, null),
                        new ClusterStatus.Member("member-2", null, true, true, null, null, true, null, null, null)),
                null, null, null, null));

        browser.signIn("reader");

        assertThat(browser.page().select("[aria-labelledby=members] li:has(.down)").eachText())
                .containsExactly("member-2 Stalled");
        assertThat(browser.page().select("h1").text()).isEqualTo("1 thing needs attention");
        assertThat(browser.page().select("[role=alert]").text()).startsWith("1 member is stalled.");
    }

    @Test
    void warnsWhenNobodyLeads() {
        server.setCluster(new ClusterStatus("0c8d9f61-3b3c-4f0e-9a55-6f1b2f9f3d10", "member-1", null, 8, 1,
                List.of(new ClusterStatus.Member("member-1", "10.0.0.1:7401", true, true)), null, null, null, null));

        browser.signIn("reader");

        assertThat(browser.page().select("[role=alert]").text()).startsWith("The cluster has no leader");
    }

    @Test
    void saysThatTheServerIsAway() {
        browser.signIn("reader");
        server.goAway();
        browser.open("/console/ns/default");

        assertThat(browser.status()).isEqualTo(503);
        assertThat(browser.page().select("h1").text()).isEqualTo("The server is not responding");
        assertThat(browser.link("Try again").attr("href")).isEqualTo("/console/ns/default");
        assertThat(browser.page().select("nav a").eachText()).contains("Services");
    }

    @Test
    void saysThatTheServerIsBusy() {
        browser.signIn("reader");
        server.failWith(FakeRoster.refused(503, "no-leader", "No leader.", java.time.Duration.ofSeconds(2)));
        browser.open("/console/ns/default");

        assertThat(browser.status()).isEqualTo(503);
        assertThat(browser.header("Retry-After")).isEqualTo("2");
        assertThat(browser.page().select("h1").text()).isEqualTo("The server is unavailable");
    }
}
