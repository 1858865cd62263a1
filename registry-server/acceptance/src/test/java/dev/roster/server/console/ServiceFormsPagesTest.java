package dev.roster.server.console;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceDefinition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

/** Rules of a service, persistent instances and the maintenance of hosts. */
class ServiceFormsPagesTest extends ConsoleTest {
    private static final String DEFINITION = "/services/orders/definition";
    private static final String SAVE = "Save owner and settings";

    @BeforeEach
    void registerOne() {
        register("orders", "a", "");
        signInAsAdmin();
    }

    @Test
    void keepsWhatWasTypedUntilTheRulesAreRight() {
        open(DEFINITION);
        press(SAVE, Map.of("owner", "orders-team", "slowStart", "soon", "metadata", "tier"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(flawed()).containsExactly("metadata", "slowStart");

        press(SAVE, Map.of("slowStart", "30", "metadata", "tier = 1", "protectionThreshold", "50"));
        assertThat(flawed()).containsExactly("protectionThreshold");
        press(SAVE, Map.of("protectionThreshold", "0,5"));

        assertThat(send(here(DEFINITION)).body()).contains("orders-team", "PT30S", "\"tier\":\"1\"",
                "\"protectionThreshold\":0.5");
        browser.click("Change");
        press("Remove owner and settings", Map.of());
        assertThat(browser.page().select("#rail").text()).contains("The default settings apply")
                .doesNotContain("no owner");
    }

    @Test
    void leavesUntouchedRulesExactlyAsTheyAre() {
        ServiceDefinition before = read(
                call("PUT", DEFINITION,
                        "{\"persistent\":true,\"slowStart\":\"PT1.5S\",\"metadata\":{\"note\":\" a=b \"},"
                                + "\"selectors\":{\"eu\":\"zone == eu\"},\"flapping\":{\"changes\":0}}"),
                ServiceDefinition.class);
        open(DEFINITION);
        press(SAVE, Map.of());

        assertThat(browser.notice()).isEqualTo("Owner and settings saved.");
        assertThat(read(send(here(DEFINITION)), ServiceDefinition.class)).usingRecursiveComparison()
                .ignoringFields("revision", "definedAt").isEqualTo(before);
    }

    @Test
    void asksBeforeRulesReplaceThoseOfAnotherOrShiftTraffic() {
        register("orders", "b", ",\"status\":\"down\"");
        open(DEFINITION);
        call("PUT", DEFINITION, "{\"owner\":\"platform\"}");

        press(SAVE, Map.of("owner", "orders-team", "protectionThreshold", "0.9"));
        assertThat(browser.status()).isEqualTo(409);
        press("Save anyway", Map.of());
        assertThat(browser.page().select(".band").text()).contains("protection turns on immediately: 2 of 2");
        assertThat(send(here(DEFINITION)).body()).contains("platform");
        press("Save anyway", Map.of());
        assertThat(send(here(DEFINITION)).body()).contains("orders-team");
    }

    @Test
    void registersAnInstanceWithChecksAndChangesIt() {
        open("/registration?service=db");
        press("Register instance", Map.of("port", "http", "check1.kind", "ttl"));
        assertThat(flawed()).containsExactly("id", "host", "port", "check1.interval");
        press("Add another check",
                Map.of("id", "db:1", "host", "127.0.0.1", "port", "" + port(), "check1.interval", "600",
                        "check2.kind", "http", "check2.target", "/health", "check2.tls", "verified"));
        press("Add another check", Map.of("check3.kind", "tcp"));
        press("Register instance", Map.of("check4.kind", "grpc", "tags", "main\nsql", "ports", "admin=9090"));

        assertThat(browser.notice()).isEqualTo("db:1 is registered.");
        assertThat(browser.page().select("#checks").text()).contains("is valid for 10 min",
                "GET /health on port " + port(), "TCP on", "gRPC on");
        Instance before = read(send(here("/services/db/instances/db:1")), Instance.class);
        browser.click("Change");
        press("Replace registration", Map.of("zone", "eu-1"));

        Instance after = read(send(here("/services/db/instances/db:1")), Instance.class);
        call("DELETE", "/services/db/instances/db:1", "");
        assertThat(after.zone()).isEqualTo("eu-1");
        assertThat(after).usingRecursiveComparison().ignoringFields("zone", "revision", "registeredAt", "checks.output")
                .isEqualTo(before);
    }

    @Test
    void asksBeforeARegistrationReplacesAnother() {
        open("/registration");
        press("Register instance", Map.of("service", "orders", "id", "a b", "host", "localhost", "port", "1"));
        assertThat(flawed()).containsExactly("id");
        press("Register instance", Map.of("id", "a"));

        assertThat(browser.page().select(".band").text()).startsWith("a is already registered at 127.0.0.1:8080.");
        press("Replace registration", Map.of());
        assertThat(browser.page().select("#registration").text()).contains("localhost:1");
    }

    @Test
    void showsWhatAMaintenanceDoesToEveryServiceOnTheHost() {
        // Other tests leave instances on 127.0.0.1.
        registerOn("127.0.7.1", namespace, "orders", "a");
        registerOn("127.0.7.1", namespace, "cart", "c");
        call("PUT", "/services/orders/instances/b", "{\"host\":\"localhost\",\"port\":1,\"persistent\":true}");
        open("/services/orders/instances/a");
        press("Host maintenance…", Map.of());

        assertThat(browser.page().select(".verdict b").text())
                .isEqualTo("1 service would have no healthy instance left.");
        assertThat(browser.rows("table")).containsExactly(List.of("cart", "c", "1 → 0 none left"),
                List.of("orders", "a", "2 → 1"));
        assertThat(send(here("/maintenance")).body()).doesNotContain("127.0.7.1");
        press("Put 1 host in maintenance", Map.of("reason", "new disk"));
        open("/services/cart");
        assertThat(browser.page().select("tbody").text())
                .contains("Out of service host in maintenance by admin: new disk");

        open("/maintenance");
        browser.click("End maintenance…");
        assertThat(browser.rows("table").getFirst()).endsWith("0 → 1");
        press("End maintenance of 1 host", Map.of());
        assertThat(browser.notice()).isEqualTo("Maintenance of 127.0.7.1 ended for 2 instances.");
    }

    @Test
    void offersEveryEnvironmentOnTheHostAndNamesThoseThatTheUserCannotEdit() {
        String production = namespace + "-production";
        registerOn("127.0.7.2", namespace, "orders", "a");
        registerOn("127.0.7.2", production, "billing", "p");

        open("/maintenance?host=127.0.7.2");
        assertThat(browser.page().select("main form").text()).contains("Include " + production, "billing p 1 → 0");
        press("Put 1 host in maintenance", Map.of());
        assertThat(browser.notice()).endsWith("2 instances are out of service.");
        open("/maintenance?host=127.0.7.2");
        press("End maintenance of 1 host", Map.of());
        assertThat(browser.notice()).endsWith("ended for 2 instances.");

        String reader = user("maintenance-reader", "reader");
        call("PUT", "/grants/user:" + reader, "{\"grants\":[{\"role\":\"editor\"}]}");
        browser = newBrowser().signIn(reader);
        open("/maintenance?host=127.0.7.2");
        assertThat(browser.page().select(".band").text())
                .contains(production + " has 1 instance there that would keep receiving traffic");
    }

    private void registerOn(String host, String where, String service, String id) {
        send(json(asAdmin("/api/v1/namespaces/" + where + "/services/" + service + "/instances/" + id), "PUT",
                "{\"host\":\"" + host + "\",\"port\":1,\"persistent\":true}"));
    }

    @Test
    void keepsAHostThatIsRefused() {
        open("/maintenance");
        press("Start maintenance…", Map.of("host", "what?"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#host").val()).isEqualTo("what?");
    }

    @Test
    void offersAReaderNoForm() {
        browser = newBrowser().signIn(user("forms-reader", "reader"));
        open("/maintenance?host=127.0.0.1");
        assertThat(browser.status()).isEqualTo(200);
        assertThat(browser.page().select("main form")).isEmpty();
        for (String form : List.of(DEFINITION, "/registration")) {
            open(form);
            assertThat(browser.status()).isEqualTo(403);
        }
    }

    private void press(String button, Map<String, String> fields) {
        browser.press(browser.button(button), fields);
    }

    private List<String> flawed() {
        return browser.page().select("[aria-invalid=true]").eachAttr("name");
    }
}
