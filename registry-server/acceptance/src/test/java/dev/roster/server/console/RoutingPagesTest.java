package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigCheck;
import dev.roster.api.registry.LoadBalancingTable;
import dev.roster.api.registry.WeightedInstance;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules and lanes through the API and the console. */
class RoutingPagesTest extends ConsoleTest {
    private static final String ITEM = "roster.routing.orders";
    private static final String SPLIT = "rules:\n  - to:\n      - {version: '2', percent: 5}\n";

    private static String document(String yaml) {
        return "{\"format\":\"yaml\",\"content\":\"" + yaml.replace("\n", "\\n") + "\"}";
    }

    private ConfigCheck check(String yaml) {
        return read(call("POST", "/configs/" + ITEM + "/check", document(yaml)), ConfigCheck.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            to: {version: 1.10}                                 | 10 | rules[1].to.version is 1.1
            to: [{version: a, percent: 101}]                    | 23 | rules[1].to[0].percent is 101
            to: [{version: a, percent: 60}, {version: b}]       |  5 | rules[1].to exceeds 100 percent by 60.0
            to: [{percent: 5}]                                  | 10 | rules[1].to[0] has no selector
            too: {version: a}                                   |  5 | rules[1].too is unknown
            name: b                                             |  3 | rules[1].to is missing
            {name: a, to: {tags: x}}                            |  6 | rules[1].name is 'a'
            {when: {callers: []}, to: {tags: x}}                | 13 | rules[1].when.callers has 0 entries
            {when: null, to: {tags: x}}                         |  6 | rules[1].when has no value
            {when: {headers: {X-Beta: yes}}, to: {tags: x}}     | 23 | rules[1].when.headers.X-Beta is true
            {sticky: user id, to: {tags: x}}                    |  6 | rules[1].sticky does not name an HTTP header
            """)
    void rejectsAnErrorWithItsPlace(String rule, int column, String problem) {
        String yaml = "rules:\n  - {name: a, to: {version: a}}\n  - " + rule;

        assertThat(check(yaml).findings()).map(one -> one.line() + ":" + one.column() + " " + one.problem())
                .containsExactly("3:" + column + " " + problem);
        assertThat(problem(send(json(here("/configs/" + ITEM), "PUT", document(yaml)))).detail()).contains(problem);
        assertThat(send(here("/configs/" + ITEM)).statusCode()).isEqualTo(404);
    }

    @Test
    void warnsOfASubsetWithoutInstancesAndOfAShadowedRule() {
        register("orders", "a", ",\"version\":\"1\"");

        ConfigCheck check = check(SPLIT + "  - {when: {callers: web}, to: {version: '1'}}");
        assertThat(check.publishable()).isTrue();
        assertThat(check.hints()).map(hint -> hint.line() + " " + hint.problem()).containsExactly(
                "3 no healthy instance of orders matches version=2, so these requests go to other instances",
                "4 rules[1] is not reached while rules[0] has instances");

        register("orders", "b", ",\"version\":\"2\"");
        assertThat(check(SPLIT).hints()).isEmpty();
    }

    @Test
    void aGrantOnAServiceCoversItsLanesAndReadingItsRules() {
        publish(ITEM, SPLIT);
        publish("roster.routing.other", SPLIT);
        String user = userWith("{\"role\":\"editor\",\"kind\":\"services\",\"name\":\"orders\"}");
        Function<String, HttpRequest.Builder> at = path -> as(get("/api/v1/namespaces/" + namespace + path), user,
                "correct horse battery");
        String instance = "{\"host\":\"127.0.0.1\",\"port\":1,\"persistent\":true}";

        assertThat(Stream.of(at.apply("/configs/" + ITEM), at.apply("/configs/roster.routing.other"),
                json(at.apply("/configs/" + ITEM).header("If-Match", "\"1\""), "PUT", document("rules: []")),
                json(at.apply("/services/orders.roster-lanes/instances/a"), "PUT", instance),
                json(at.apply("/services/other.roster-lanes/instances/a"), "PUT", instance))
                .map(request -> send(request).statusCode())).containsExactly(200, 403, 403, 201, 403);
    }

    @Test
    void theLoadBalancingTableFollowsTheSplit() {
        register("orders", "a", ",\"version\":\"1\",\"weight\":3");
        register("orders", "b", ",\"version\":\"1\"");
        register("orders", "c", ",\"version\":\"2\"");
        String table = "/services/orders/load-balancing";
        String tag = send(here(table)).headers().firstValue("ETag").orElseThrow();

        publish(ITEM, SPLIT);
        assertThat(read(send(here(table).header("If-None-Match", tag)), LoadBalancingTable.class).instances())
                .map(WeightedInstance::weight).containsExactly(7125.0, 2375.0, 500.0);

        send(here("/configs/" + ITEM).header("If-Match", "\"1\"").DELETE());
        assertThat(read(send(here(table)), LoadBalancingTable.class).instances()).map(WeightedInstance::weight)
                .containsExactly(3.0, 1.0, 1.0);
    }

    @Test
    void aLaneIsNeitherListedNorMissed() {
        register("orders.roster-lanes", "a", "");
        assertThat(send(here("/services")).body()).doesNotContain("orders");

        send(here("/services/orders.roster-lanes/instances/a").DELETE());
        assertThat(send(here("/service-report")).body()).doesNotContain("orders");
    }

    @Test
    void showsRulesLanesAndCallersThatIgnoreThem() throws Exception {
        signInAsAdmin();
        open("/services/orders/routing");
        assertThat(browser.page().select("#rules, #add-rule").text()).contains("No rules", "Add rule");

        register("orders", "a", ",\"version\":\"1\"");
        register("orders.roster-lanes", "laptop", ",\"metadata\":{\"lane\":\"blue\"}");
        publish(ITEM, SPLIT + "    when: {headers: {X-Beta: [a, b]}, callers: web}");
        try (HttpClient http = HttpClient.newHttpClient();
                InputStream _ = watch(http, "follows", ITEM);
                InputStream _ = watch(http, "ignores", "application")) {
            open("/services/orders/routing");
        }

        assertThat(browser.page().select("#rules tbody").text()).isEqualTo("1. X-Beta: a, b From web"
                + " 5% version=2 No instance: falls back 95% all other instances (1 instance) Edit rule 1");
        assertThat(browser.page().select("#lanes tbody").text()).isEqualTo("blue laptop 127.0.0.1:8080");
        assertThat(browser.page().select("#other-callers tbody th").eachText()).containsExactly("ignores");
    }

    private InputStream watch(HttpClient http, String subscriber, String item) throws Exception {
        return http.send(json(asAdmin("/api/v1/watch"), "POST", """
                {"subscriber": "%s", "services": [{"namespace": "%s", "name": "orders"}],
                 "configs": [{"namespace": "%s", "name": "%s"}]}""".formatted(subscriber, namespace, namespace, item))
                .version(HttpClient.Version.HTTP_1_1).build(), HttpResponse.BodyHandlers.ofInputStream()).body();
    }
}
