package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class ExplainAndSearchTest extends CommandTest {

    @Test
    void explainsWhatEachInstanceUses() {
        admin().publish("orders", "yaml", "timeout: 2s\npool: {size: 1}\nhosts: [a]\nold: 1\n");
        admin().publish("orders", "yaml", "timeout: 3s\npool: {size: 1}\nhosts: [b]\n");
        admin().publish("orders-eu", "yaml", "pool.SIZE: 9\n");
        assertThat(roster(0, "config explain orders")).contains("No running instance");
        report("fine", 2, "'properties': []}");
        report("pinned", 2,
                "'properties': [{'name': 'pool.size', 'state': 'overridden', 'detail': 'set by the command line', 'version': 0}]}");
        for (String id : List.of("held-1", "held-2", "left")) {
            report(id, 2,
                    "'properties': [{'name': 'timeout', 'state': 'needs_restart', 'detail': 'bean client', 'version': 2},"
                            + " {'name': 'hosts', 'state': 'needs_restart', 'version': 2}]}");
        }
        admin().call("DELETE", "/services/orders/instances/left", "");
        report("picky", 1, "'properties': [], 'errors': [{'property': 'timeout', 'message': 'too long'}]}");
        report("europe", 2,
                "'properties': []}, {'name': 'orders-eu', 'fetchedVersion': 1, 'appliedVersion': 1, 'properties': []}");

        Awaitility.await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(rows("config explain orders")).containsExactly(
                        "PROPERTY|VALUE|FROM|OVERRIDES",
                        "hosts[0]|b|orders:3 (version 2)|-",
                        "on held-1, held-2|its startup value|needs restart; it was a before the change|-",
                        "on picky|a|orders:3 (version 1); it rejected version 2: too long|-",
                        "old|not set|-|-",
                        "on picky|1|orders:4 (version 1); it rejected version 2: too long|-",
                        "pool.size|1|orders:2 (version 2)|-",
                        "on europe|9|orders-eu:1 (version 1); its profiles are eu|-",
                        "on pinned|not reported|overridden (set by the command line)|-",
                        "timeout|3s|orders:1 (version 2)|-",
                        "on held-1, held-2|its startup value|needs restart (bean client); it was 2s before the change|-",
                        "on picky|2s|orders:1 (version 1); it rejected version 2: too long|-",
                        "6 running instance(s). Each has these values, unless a line names it."));
        assertThat(roster(0, "config explain orders pool.size --instance=europe")).contains("orders-eu:1", "1 running")
                .doesNotContain("pinned");
        assertThat(roster(0, "config explain orders timeout --profiles=eu")).contains("1 running")
                .doesNotContain("held");
        assertThat(roster(1, "config explain orders --instance=typo")).contains("typo");
    }

    @Test
    void rejectsAnApplicationThatNothingKnows() {
        admin().publish("application", "yaml", "timeout: 1s\n");
        admin().publish("stock-eu", "yaml", "timeout: 2s\n");

        assertThat(roster(1, "config explain odrers")).contains("odrers", "no item").doesNotContain("1s");
        assertThat(roster(0, "config explain stock")).contains("1s");
        assertThat(roster(0, "config explain application")).contains("1s");
        register("one");
        assertThat(roster(0, "config explain orders")).contains("1s");
    }

    @Test
    void showsNoSecretOfAnInstance() {
        admin().publish("orders", "yaml", "password: '{secret}hunter22'\n");
        admin().publish("orders", "yaml", "password: '{secret}hunter33'\n");
        report("behind", 1, "'properties': []}");

        assertThat(roster(0, "config explain orders")).contains("on behind").doesNotContain("hunter", "rs1");
        assertThat(json(0, "config explain orders").toString()).contains("behind").doesNotContain("hunter", "rs1");
        assertThat(user("eve", "reader", false).read("/effective-config?application=orders&running=true").toString())
                .contains("behind").doesNotContain("hunter", "rs1");
    }

    @Test
    void findsWhoSetsAndWhoReadsAProperty() {
        admin().publish("orders", "yaml", "pool:\n  maxSize: 5\n");
        send(asAdmin("/api/v1/namespaces/" + namespace + "/config-metadata/stock")
                .header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofString("{\"properties\": [{\"name\": \"pool.max-size\"}]}")));
        supply("billing", "a", "pool.max_size");
        supply("mail", "b", "pool.*");
        supply("other", "c", "pool.max-sizes");
        supply("renamed", "d", "pool.maxSize");
        supply("renamed", "e", "pool.limit");

        assertThat(rows("config search pool.max-size")).containsExactly("SET IN|PROPERTY|VALUE",
                "orders:2|pool.maxSize|5",
                "", "READ BY|PROPERTY|BUILD", "billing|pool.max_size|newest", "mail|pool.*|newest",
                "renamed|pool.maxSize|earlier", "stock|pool.max-size|newest");
        assertThat(roster(0, "config search pool.none.at.all --namespace=default")).contains("No item has it",
                "No application");
        become(user("eve", "reader", false));
        assertThat(roster(0, "config search pool.max-size --all-namespaces")).contains(namespace + "/billing");
    }

    private List<String> rows(String line) {
        return roster(0, line).lines().map(row -> row.strip().replaceAll(" {2,}", "|")).toList();
    }

    private void supply(String application, String build, String name) {
        admin().ok("POST", "/config-metadata/" + application + "/supplied",
                "{'files': ['%s'], 'names': ['%s']}".formatted(build.repeat(64), name));
    }

    private void report(String id, int applied, String rest) {
        register(id);
        admin().ok("PUT", "/config-reports/" + id,
                "{'application': 'orders', 'service': 'orders', 'instance': '%s', 'items': [{'name': 'orders', 'fetchedVersion': 2, 'appliedVersion': %d, %s]}"
                        .formatted(id, applied, rest));
    }
}
