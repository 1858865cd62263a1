package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DataCenterPagesTest extends ConsoleTest {

    @Test
    void tellsAReaderHowToFollowAnotherDataCenter() {
        browser.signIn(user("datacenter-reader", "reader")).open("/console/datacenters");

        assertThat(browser.page().select("main").text()).contains("No other data centers", "roster.federation:",
                "followers:");
    }
}
