package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.IssuedToken;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubernetesPagesTest extends ConsoleTest {

    private void report(String more) {
        call("PUT", "/controllers/east", """
                {"replica": "pod-0", %s "problems": ["ConfigMap web/payroll belongs to someone else"], "rollouts": [
                 {"kubernetesNamespace": "web", "deployment": "api", "item": "orders", "version": 1, "cause": "files",
                  "state": "progressing", "startedAt": "2026-01-01T12:00:00Z", "replicas": 3, "updatedReplicas": 2,
                  "availableReplicas": 3}]}""".formatted(more));
    }

    private String text(String path, String selector) {
        open(path);
        assertThat(browser.status()).isEqualTo(200);
        return browser.page().select(selector).text();
    }

    @Test
    void showsARolloutBesideItsVersion() {
        publish("orders", "a: 1");
        publish("billing", "a: 1");
        report("");
        signInAsAdmin();

        String progress = "Restarting web/api in east: 2 of 3 pods updated";
        assertThat(text("/configs/orders", "#versions .deployment")).isEqualTo(progress);
        assertThat(text("/configs/orders/history", ".deployment")).isEqualTo(progress);
        assertThat(text("/configs/orders/versions/1", "#deployments")).contains(progress,
                "ConfigMap or Secret changed");
        assertThat(text("/configs/billing", ".deployment")).isEmpty();
        assertThat(text("", "#kubernetes")).contains("east Connected", "web/payroll");
        assertThat(text("", ".kubernetes-outage")).isEmpty();
    }

    @Test
    void showsSinceWhenAClusterIsUnreachable() {
        publish("orders", "a: 1");
        register("orders", "a", "");
        report("\"kubernetesUnreachableSince\": \"2026-01-01T12:05:00Z\",");
        signInAsAdmin();

        for (String page : List.of("", "/services", "/services/orders")) {
            assertThat(text(page, ".kubernetes-outage")).contains("east has been unreachable", "2026-01-01 12:05:00");
        }
        assertThat(text("", "h1")).isEqualTo("1 thing needs attention");
        assertThat(text("/configs/orders", ".deployment")).startsWith("Restart status unknown");
    }

    @Test
    void hidesWhatTheCallerMayNotRead() {
        report("");
        String token = read(send(json(asAdmin("/api/v1/tokens"), "POST", """
                {"description": "billing", "grants": [{"namespace": "%s",
                 "grants": [{"role": "reader", "kind": "items", "name": "billing"}]}]}""".formatted(namespace))),
                IssuedToken.class).secret();

        assertThat(send(withToken(get("/api/v1/namespaces/" + namespace + "/controllers"), token)).body())
                .contains("east").doesNotContain("orders", "payroll");
    }
}
