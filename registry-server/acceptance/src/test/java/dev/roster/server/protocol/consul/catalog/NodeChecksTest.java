package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

class NodeChecksTest extends CatalogServerTest {

    @Test
    void aCheckWithoutAServiceDecidesForAllServicesOfItsHost() {
        String host = "127.0.0.31";
        register("'Name':'$','ID':'$elsewhere'");
        from(host, "PUT", "agent/service/register", "{'Name':'$','ID':'$early'}");
        from(host, "PUT", "agent/check/register", "{'Name':'$disk','TTL':'1h'}");
        awaitPassing("$elsewhere");
        from(host, "PUT", "agent/service/register", "{'Name':'$','ID':'$late'}");
        assertThat(each("health/service/$?passing", "/Service/ID")).containsExactly("$elsewhere");

        from(host, "PUT", "agent/check/pass/$disk", "");
        awaitPassing("$early", "$elsewhere", "$late");
        assertThat(each("health/node/127-0-0-31", "/CheckID")).containsExactly("serfHealth", "$disk");
        assertThat(answer("health/checks/$")).isEmpty();

        from(host, "PUT", "agent/check/fail/$disk", "");
        awaitPassing("$elsewhere");
        from(host, "PUT", "agent/check/deregister/$disk", "");
        awaitPassing("$early", "$elsewhere", "$late");
        assertThat(from(host, "GET", "agent/checks", "")).isEmpty();
    }

    @Test
    void itNeedsNoServiceAndEndsSessions() {
        String host = "127.0.0.32";
        from(host, "PUT", "agent/check/register", "{'Name':'$','TTL':'1h','Status':'passing'}");
        String session = from(host, "PUT", "session/create", "{'Checks':['$']}").required("ID").asString();

        assertThat(from(host, "GET", "agent/checks", "").required(name).required("ServiceID").asString()).isEmpty();
        assertThat(from(host, "GET", "agent/services", "")).isEmpty();
        assertThat(answer("catalog/services").propertyNames()).doesNotContain("consul-node");
        assertThat(answer("catalog/node/127-0-0-32").required("Services")).isEmpty();

        put("catalog/deregister", "{'Node':'127-0-0-32','CheckID':'$'}");
        await().atMost(PATIENCE).until(() -> answer("session/info/" + session).isEmpty());
        assertThat(answer("health/node/127-0-0-32")).isEmpty();
    }

    @Test
    void itTakesTheRightToChangeAllServices() {
        assertThat(call(tokenOn("services", "consul*"), "PUT", "agent/check/register",
                "{'Name':'$','TTL':'1h','Status':'passing'}").statusCode()).isEqualTo(403);
    }

    private void awaitPassing(String... ids) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(each("health/service/$?passing", "/Service/ID")).containsExactly(ids));
    }
}
