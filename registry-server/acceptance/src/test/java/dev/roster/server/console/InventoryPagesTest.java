package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.cluster.ProtocolListing;
import dev.roster.api.cluster.ProtocolListing.ProtocolClient;
import dev.roster.server.protocol.Protocol;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages of protocols and agents, and the API behind them. */
class InventoryPagesTest extends ConsoleTest {

    @Test
    void showsPortsAndWhoCallsThem() {
        String user = user(namespace + "-eureka", "reader");
        assertThat(send(as(eureka("/apps"), user, "correct horse battery")).statusCode()).isEqualTo(200);
        assertThat(send(as(eureka("/apps/ORDERS/a").DELETE(), user, "correct horse battery")).statusCode())
                .isEqualTo(403);
        signInAsAdmin().open("/console/protocols?q=" + user);

        assertThat(browser.page().select("#protocols tbody tr")).hasSize(Protocol.values().length);
        assertThat(browser.page().select("#protocols").text()).contains(
                "port " + port(Protocol.EUREKA) + " · no TLS · environment default",
                "ports " + port(Protocol.NACOS) + ", " + (port(Protocol.NACOS) + 1000));
        assertThat(browser.rows("#client-list")).singleElement()
                .satisfies(row -> assertThat(row).containsSubsequence("127.0.0.1", "Eureka", user, "2 1 denied", "0"));
    }

    @Test
    void listsCallsWithoutValidCredentialsUnderNoUser() {
        assertThat(send(eureka("/apps")).statusCode()).isEqualTo(401);

        List<ProtocolClient> clients = read(send(asAdmin("/api/v1/protocols?protocol=eureka&limit=1000")),
                ProtocolListing.class).clients();

        assertThat(clients).anyMatch(one -> one.user() == null && one.denied() > 0);
    }

    @Test
    void showsWhatAnAgentHasReportedAndNothingElse() {
        String host = namespace + ".example.org";
        assertThat(send(json(asAdmin("/api/v1/agents/report"), "POST", """
                {"host": "%s", "port": 7400, "cachedResponses": 1, "instances": 2, "troubles": 1, "stopped": false}"""
                .formatted(host))).statusCode()).isEqualTo(204);
        signInAsAdmin().open("/console/agents?from=500&q=" + host);

        assertThat(browser.page().select(".verdict").text()).isEqualTo("1 agent, 1 needs attention.");
        assertThat(browser.rows("#agents").getFirst()).startsWith(host + "port 7400, from 127.0.0.1",
                "Degraded 1 problem: see /actuator/health on its host", "1 cached response 2 registered instances",
                "Unknown", "admin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "\"\"", "\"two\\nlines\""})
    void rejectsAReportWithoutAHost(String host) {
        assertThat(problem(send(json(asAdmin("/api/v1/agents/report"), "POST", """
                {"host": %s, "port": 7400, "cachedResponses": 0, "troubles": 0, "stopped": false}""".formatted(host))))
                .detail()).contains("host");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/console/protocols", "/console/agents"})
    void needsARoleInAllNamespaces(String page) {
        browser.signIn(userWith("{\"role\":\"admin\"}"));
        assertThat(browser.click("Administration").select("main a").eachAttr("href")).doesNotContain(page);

        browser.open(page);

        assertThat(browser.status()).isEqualTo(403);
    }

    private HttpRequest.Builder eureka(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.EUREKA) + "/eureka" + path))
                .timeout(PATIENCE);
    }
}
