package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.ConfigOperations;
import dev.roster.test.RosterServerExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The state that an application reports for commonly changed properties, beside what it really does. Each behavior is
 * observed three times: with the first value, after a refresh to the second, and after a restart with the second. A
 * property is in effect if the refresh did what the restart does. The properties are in {@code shop.txt} and
 * {@code gateway.txt}.
 */
@Tag("long")
class PropertyStatesIT {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String ROUTES = "spring.cloud.gateway.server.webflux.routes";
    private static final Map<String, Long> VERSIONS = new HashMap<>();

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @TempDir
    Path directory;

    private HttpServer backend;

    /** One for each line of Spring Boot, whose forecasts differ. */
    private String namespace;

    private record Row(String property, String first, String second, String probe, String states) {

        String expected(BootLine line) {
            String[] byLine = states.split(", ");
            return byLine[Math.min(line.ordinal(), byLine.length - 1)];
        }
    }

    /** The fixed settings and the rows of an application. */
    private record Table(List<String> fixed, List<Row> rows) {

        String content(Function<Row, String> value) {
            return Stream.concat(fixed.stream(), rows.stream().filter(row -> !value.apply(row).equals("-"))
                    .map(row -> row.property() + ": " + value.apply(row))).collect(Collectors.joining("\n"));
        }
    }

    @BeforeEach
    void startBackend() throws IOException {
        backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        backend.createContext("/", PropertyStatesIT::respond);
        backend.start();
    }

    private static void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = path + " " + exchange.getRequestHeaders().getFirst("Tenant");
        if (path.equals("/slow")) {
            // Well between the short and the long timeouts of the tables.
            LockSupport.parkNanos(Duration.ofSeconds(10).toNanos());
            body = "responds";
        }
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    @AfterEach
    void stopBackend() {
        backend.stop(0);
    }

    @ParameterizedTest
    @EnumSource
    void aServletApplicationReportsWhatItDoes(BootLine line) throws Exception {
        try (Application shop = application("shop", line)) {
            compare(shop, "shop", line, "--limits.max-items=7");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aGatewayReportsWhatItDoesAndRejectsARouteThatItCannotBuild(BootLine line) throws Exception {
        try (Application gateway = application("gateway", line)) {
            compare(gateway, "gateway", line);

            long version = publish("gateway",
                    table("gateway").content(Row::second).replace("SetPath=/v2", "SetPth=/v3"));

            assertThat(states(gateway, "gateway", "rejected", version).get(ROUTES).path("state").asString())
                    .isEqualTo("rejected");
            assertThat(gateway.get("/observed/route")).isEqualTo("/v2");
        }
    }

    private Application application(String name, BootLine line) throws Exception {
        List<Path> jars = line.jars("cloud").stream()
                .filter(jar -> name.equals("shop")
                        || !jar.getFileName().toString().matches(".*(tomcat(?!-embed-el)|webmvc|jdbc).*"))
                .toList();
        namespace = "line-" + line.ordinal();
        return new Application(ROSTER, namespace, name, line, directory, jars).issueToken();
    }

    private Table table(String name) throws IOException {
        try (var file = PropertyStatesIT.class.getResourceAsStream(name + ".txt")) {
            Map<Boolean, List<String>> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("BACKEND", "http://127.0.0.1:" + backend.getAddress().getPort()).lines()
                    .filter(text -> !text.isBlank() && !text.startsWith("#"))
                    .collect(Collectors.partitioningBy(text -> text.contains(" | ")));
            return new Table(lines.get(false), lines.get(true).stream().map(text -> text.split(" \\| "))
                    .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3], cells[4])).toList());
        }
    }

    private long publish(String name, String content) {
        PublishRequest request = new PublishRequest(ConfigFormat.YAML,
                "management.endpoints.web.exposure.include: health,info,roster\n" + content, null);
        ConfigOperations config = ROSTER.client().inNamespace(namespace).configs();
        return VERSIONS.compute(namespace + name, (key, last) -> (last == null
                ? config.create(name, request)
                : config.publish(name, last, request)).version());
    }

    private void compare(Application application, String name, BootLine line, String... arguments) throws Exception {
        Table table = table(name);
        publish(name, table.content(Row::first));
        Map<Row, String> before = observe(application.start(arguments), table);

        Map<String, String> forecast = forecast(name, table);
        long version = publish(name, table.content(Row::second));
        Map<String, JsonNode> states = new HashMap<>(states(application, name, "applied", version));
        Map<Row, String> refreshed = observe(application, table);
        for (Row row : table.rows()) {
            if (states.get(row.property()).path("detail").asString("").contains("within 30 seconds")) {
                assertThat(states.get(row.property()).path("state").asString()).isEqualTo("unknown");
                states.put(row.property(),
                        await().atMost(Application.PATIENCE).pollInterval(Duration.ofSeconds(1)).until(
                                () -> states(application, name, "applied", version).get(row.property()),
                                report -> !report.path("state").asString().equals("unknown")));
                refreshed.put(row, await().atMost(Application.PATIENCE).until(() -> observe(application, row),
                        seen -> !seen.equals(before.get(row))));
            }
        }
        await().atMost(Application.PATIENCE)
                .untilAsserted(
                        () -> assertThat(ROSTER.client().inNamespace(namespace).configs().adoption(name).toString())
                                .as("the server has taken the states").contains("NEEDS_RESTART"));
        assertExplained(name, table, states);
        Map<Row, String> restarted = observe(application.start(arguments), table);

        SoftAssertions softly = new SoftAssertions();
        System.out.println("| Boot | Property | Reported | Before | Refreshed | Restarted | Detail |");
        for (Row row : table.rows()) {
            JsonNode report = states.get(row.property());
            String state = report.path("state").asString();
            System.out.println(String.join(" | ", "| " + line.version(), row.property(), state, before.get(row),
                    refreshed.get(row), restarted.get(row), report.path("detail").asString("") + " |"));
            System.out.println("forecast of " + row.property() + ": " + forecast.get(row.property()));
            if (!state.equals("overridden") && !row.second().equals("-")
                    && (forecast.containsKey(row.property()) || !row.first().equals("-"))) {
                softly.assertThat(forecast.get(row.property())).as("forecast of %s", row.property()).isEqualTo(state);
            }
            softly.assertThat(state).as("state of %s", row.property()).isEqualTo(row.expected(line));
            softly.assertThat(refreshed.get(row)).as("behavior with %s, which is %s", row.property(), state)
                    .isEqualTo((state.equals("in_effect") ? restarted : before).get(row));
            softly.assertThat(restarted.get(row).equals(before.get(row))).as("%s does nothing", row.property())
                    .isEqualTo(state.equals("not_used") || state.equals("overridden"));
        }
        softly.assertAll();
    }

    /** The explanation names every property that the application does not use as it is published. */
    private void assertExplained(String name, Table table, Map<String, JsonNode> states) {
        ApiCall explain = ApiCall.get("/namespaces/{namespace}/effective-config", namespace).query("application", name)
                .query("running", true);
        await().atMost(Application.PATIENCE).untilAsserted(() -> assertThat(
                ROSTER.client().api().ask(explain, EffectiveConfig.class).running().values())
                .map(one -> one.property().replaceFirst("\\[\\d+].*", "") + " "
                        + one.state().name().toLowerCase(Locale.ROOT))
                .containsAll(table.rows().stream()
                        .map(row -> row.property() + " " + states.get(row.property()).path("state").asString())
                        .filter(row -> row.matches(".* (needs_restart|overridden)")).toList()));
    }

    /** Waits for what the application expects of the second values, and returns the states by name. */
    private Map<String, String> forecast(String name, Table table) {
        ApiCall check = ApiCall.post("/namespaces/{namespace}/configs/{item}/check", namespace, name)
                .body(new PublishRequest(ConfigFormat.YAML, table.content(Row::second), null));
        return await().atMost(Application.PATIENCE).pollInterval(Duration.ofSeconds(1))
                .until(() -> ROSTER.client().api().ask(check, ConfigCheck.class).forecasts(), all -> !all.isEmpty())
                .stream().collect(Collectors.toMap(one -> one.name().replaceFirst("\\[\\d+].*", ""),
                        one -> one.state().name().toLowerCase(Locale.ROOT), (first, _) -> first));
    }

    /** Waits until a field of the item in Actuator's endpoint has the version, and returns the states by name. */
    private static Map<String, JsonNode> states(Application application, String name, String field, long version) {
        JsonNode item = await().atMost(Application.PATIENCE).until(
                () -> JSON.readTree(application.get("/actuator/roster")).path("configuration").valueStream()
                        .filter(one -> one.path("name").asString().equals(name)).findFirst().orElseThrow(),
                one -> one.path("applied").asLong(0) == version || one.path("rejected").asLong(0) == version);
        assertThat(item.path(field).asLong(0)).as(application::output).isEqualTo(version);
        return item.path("properties").valueStream()
                .collect(Collectors.toMap(one -> one.path("name").asString(), Function.identity()));
    }

    private static Map<Row, String> observe(Application application, Table table) throws Exception {
        Map<Row, String> seen = new HashMap<>();
        for (Row row : table.rows()) {
            seen.put(row, observe(application, row));
        }
        return seen;
    }

    private static String observe(Application application, Row row) throws Exception {
        String seen = application.get("/observed/" + row.probe());
        assertThat(seen).as(application::output).doesNotContain("\"timestamp\"");
        return seen;
    }
}
