package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.TestInfo;
import tools.jackson.databind.JsonNode;

/** A real Prometheus that scrapes members and evaluates rules every few seconds. Any thread may ask it; one changes its settings. */
public final class Prometheus implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(500);

    private final Path directory;
    private final String token;
    private final URI address = URI.create("http://127.0.0.1:" + FreePorts.next());
    private final Calls calls = new Calls("");
    private final Instant started = Instant.now();
    private final Set<String> fired = ConcurrentHashMap.newKeySet();
    private final Process process;

    /** Starts it without rules, and waits until it has scraped all members. */
    public Prometheus(Path directory, String token, List<RosterProcess> members) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.token = token;
        Files.writeString(directory.resolve("rules.yaml"), "groups: []");
        writeSettings(members);
        process = new ProcessBuilder(Tools.require("prometheus").toString(), "--config.file=prometheus.yaml",
                "--storage.tsdb.path=data", "--web.enable-lifecycle", "--web.listen-address=" + address.getAuthority())
                .directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            await("the first scrapes").atMost(PATIENCE).pollInterval(POLL).ignoreExceptions()
                    .until(() -> now("up == 1").size() == members.size());
        } catch (RuntimeException e) {
            close();
            throw new IllegalStateException(Files.readString(directory.resolve("log")), e);
        }
    }

    URI address() {
        return address;
    }

    static String instance(RosterProcess member) {
        return member.address().getAuthority();
    }

    public void evaluate(String rules) throws IOException {
        Files.writeString(directory.resolve("rules.yaml"), rules);
        reload();
    }

    void scrape(List<RosterProcess> members) throws IOException {
        writeSettings(members);
        reload();
    }

    /** Also scrapes a controller on this port, as the chart's PodMonitor does. */
    void scrapeController(int port, List<RosterProcess> members) throws IOException {
        writeSettings(members);
        Files.writeString(directory.resolve("prometheus.yaml"),
                "  - {job_name: roster-controller, static_configs: [{targets: ['127.0.0.1:" + port + "']}]}\n",
                StandardOpenOption.APPEND);
        reload();
    }

    private void reload() {
        calls.expect(200, address, "POST", "/-/reload", "");
    }

    /** A scrape may take no longer than its interval, and a member on a busy machine needs some seconds for its first. */
    private void writeSettings(List<RosterProcess> members) throws IOException {
        Files.writeString(directory.resolve("prometheus.yaml"), """
                global: {scrape_interval: 3s, scrape_timeout: 3s, evaluation_interval: 1s}
                rule_files: [rules.yaml]
                scrape_configs:
                  - job_name: roster
                    metrics_path: /actuator/prometheus
                    authorization: {credentials: "%s"}
                    static_configs: [{targets: [%s], labels: {namespace: as-in-kubernetes}}]
                """.formatted(token, members.stream().map(member -> '"' + instance(member) + '"')
                .collect(Collectors.joining(", "))));
    }

    /** Returns the series that a query has now. */
    public List<JsonNode> now(String query) {
        return ask("query?query=" + encoded(query)).path("result").valueStream().toList();
    }

    /** Returns the series that a query has had since Prometheus started. */
    List<JsonNode> ever(String query) {
        return ask("query_range?step=1&start=" + started + "&end=" + Instant.now() + "&query=" + encoded(query))
                .path("result").valueStream().toList();
    }

    JsonNode ask(String what) {
        return calls.expect(200, address, "GET", "/api/v1/" + what, "").path("data");
    }

    static String encoded(String query) {
        return URLEncoder.encode(query, StandardCharsets.UTF_8);
    }

    /** Waits until each rule has been evaluated, without an error, over a scrape of each member that is yet to come. */
    void awaitEvaluation() {
        long asked = Instant.now().getEpochSecond() + 1;
        await("a scrape").atMost(PATIENCE).pollInterval(POLL).until(() -> now("timestamp(up) < " + asked).isEmpty());
        Instant scraped = Instant.now();
        await("an evaluation").atMost(PATIENCE).pollInterval(POLL).untilAsserted(() -> assertThat(rules())
                .hasSameSizeAs(Rules.names()).allSatisfy(rule -> {
                    assertThat(rule.path("health").asString()).as(rule.toString()).isEqualTo("ok");
                    assertThat(Instant.parse(rule.path("lastEvaluation").asString())).isAfter(scraped);
                }));
    }

    private List<JsonNode> rules() {
        return ask("rules").path("groups").valueStream().flatMap(group -> group.path("rules").valueStream()).toList();
    }

    /** Waits for an alert about a whole cluster, or about whichever member. */
    void awaitFiring(String alert) {
        awaitFiring(alert, "", () -> {});
    }

    /** Repeats a cause until there is an alert about a whole cluster. */
    void awaitFiring(String alert, Cause cause) {
        awaitFiring(alert, "", cause);
    }

    /** Waits for an alert about this member. */
    void awaitFiring(String alert, RosterProcess member) {
        awaitFiring(alert, member, () -> {});
    }

    /** Repeats a cause until there is an alert about this member. */
    void awaitFiring(String alert, RosterProcess member, Cause cause) {
        awaitFiring(alert, instance(member), cause);
    }

    private void awaitFiring(String alert, String instance, Cause cause) {
        JsonNode firing = await(alert).atMost(PATIENCE).pollInterval(POLL).until(() -> {
            cause.provoke();
            return firing(alert, instance);
        }, Optional::isPresent).orElseThrow();
        String summary = firing.at("/annotations/summary").asString();
        assertThat(summary).as("all that the summary names is there").doesNotContain("<", "  ")
                .isEqualTo(summary.strip());
        fired.add(alert);
        System.out.printf("fires: %-28s %s%n", alert, summary);
    }

    private Optional<JsonNode> firing(String alert, String instance) {
        return ask("alerts").path("alerts").valueStream()
                .filter(one -> one.path("state").asString().equals("firing")
                        && one.at("/labels/alertname").asString().equals(alert)
                        && (instance.isEmpty() || one.at("/labels/instance").asString("").equals(instance)))
                .findFirst();
    }

    /** Holds a test to its {@link Provokes}. */
    void assertSawWhatIsClaimedBy(TestInfo test) {
        test.getTestMethod().map(method -> method.getAnnotation(Provokes.class))
                .ifPresent(claim -> assertThat(fired).contains(claim.value()));
    }

    @Override
    public void close() {
        calls.close();
        Processes.kill(process);
    }

    /** Something that is done to a server. */
    interface Cause {
        void provoke() throws Exception;
    }
}
