package dev.roster.system.starter;

import static dev.roster.system.starter.Stage.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.test.RosterServerExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/** A real application is replaced after a bad change, each time with an empty disk as a pod has. */
@Tag("long")
class NewInstanceIT {

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    private static final String TITLE = "depot.title=Depot";

    private final String namespace = "new-" + UUID.randomUUID();
    private final RosterClient admin = ROSTER.client().inNamespace(namespace);

    @TempDir
    private Path directory;
    private Application depot;

    @BeforeEach
    void build() throws Exception {
        depot = new Application(ROSTER, namespace, "depot", BootLine.BOOT_4_2, directory).issueToken("--secrets")
                .withJvmOptions("-Dmanagement.endpoint.health.show-details=always");
    }

    @AfterEach
    void stop() {
        depot.close();
    }

    @Test
    void startsWithWhatItsNeighbourRanAndTheCurrentSecretAfterAllRejectedAVersion() throws Exception {
        publish("depot", TITLE, "limits.items=1", "api.key={secret}first");
        replace();
        applied(publish("depot", TITLE, "limits.items=2", "api.key={secret}first"));
        publish("depot", TITLE, "limits.items=-1", "api.key={secret}rotated");
        SOON.until(() -> get("/configs/depot/adoption").path("failed").asInt() == 1);

        replace();

        assertThat(depot.get("/value?name=limits.items")).isEqualTo("2");
        assertThat(depot.output()).contains("starts with what other instances have run, version 2");
        assertThat(depot.get("/actuator/health")).contains("started with version 2 instead of 3");
        // The starter reads the version again while a rejection may keep a rotation out.
        SOON.during(Duration.ofSeconds(3)).until(() -> depot.get("/value?name=api.key").equals("rotated"));
        assertThat(get("/overview").at("/counts/failedItems").asInt()).isEqualTo(1);
    }

    @Test
    void namesTheChangeThatStopsAStartAndFallsBackAtTheNext() throws Exception {
        publish("depot", TITLE);
        replace();
        applied(publish("depot", TITLE, "pool.max-size=3"));
        applied(publish("depot", TITLE, "pool.max-size=3", "limits.items=5"));

        assertThat(failedReplacement()).contains("apparently because item", "pool.max-size");
        assertThat(regressions()).singleElement().satisfies(finding -> {
            assertThat(finding.path("version").asInt()).isEqualTo(2);
            assertThat(finding.path("evidence").asString()).startsWith("pool.max-size: ").contains("bean 'pool'");
        });

        replace();
        assertThat(depot.get("/value?name=limits.items")).isEqualTo("5");
        assertThat(get("/overview").at("/counts/untriedItems").asInt()).as("advice to restart").isZero();
        SOON.untilAsserted(() -> assertThat(regressions().toString()).contains("has started with the earlier value"));

        publish("depot", TITLE, "limits.items=5");
        assertThat(regressions()).isEmpty();
    }

    @Test
    void fallsBackOnTheEarlierPasswordIfTheDatabaseDeniesTheCurrentOne() throws Exception {
        publish("depot", TITLE, "spring.datasource.password={secret}right");
        replace();
        publish("depot", TITLE, "spring.datasource.password={secret}typo");

        assertThat(failedReplacement()).contains("has changed spring.datasource.password");
        assertThat(regressions()).singleElement().asString().contains("SQLException").doesNotContain("typo");

        replace();
        assertThat(depot.output()).contains("starts with what other instances have run, version 1");
    }

    @Test
    void blamesNoChangeWhileTheDatabaseIsDown() throws Exception {
        publish("depot", TITLE);
        replace();
        applied(publish("depot", TITLE, "pool.max-size=20"));
        Path outage = Files.createFile(directory.resolve("database-down"));

        assertThat(failedReplacement()).doesNotContain("apparently because");
        assertThat(regressions()).isEmpty();

        Files.delete(outage);
        replace();
        assertThat(depot.output()).doesNotContain("is rejected");
    }

    @Test
    void theCheckFailsForARemovalThatStopsNewInstances() throws Exception {
        publish("application", "company=Acme", "other=1");
        publish("depot", "depot.title=${company}", "limits.items=1", "pool.max-size=20");
        replace();

        SOON.untilAsserted(() -> assertThat(check("depot", "limits.items=1"))
                .contains("New instances will not start without depot.title", "@Value in bean 'depot'"));
        assertThat(check("application", "other=1")).contains("without company", "through depot.title");
        assertThat(check("application", "company=Acme")).isEmpty();
        assertThat(check("depot", "depot.title=${company}")).as("with defaults").isEmpty();
    }

    @Test
    void doesNotStartWithoutItsProfilesItemUnlessThatDoesNotExist() throws Exception {
        publish("depot", TITLE);
        replace("--spring.profiles.active=production");

        publish("depot-production", "limits.items=9");
        depot.stop();
        JavaProcess denied = depot.launch("--spring.profiles.active=production");

        SOON.until(() -> !depot.isAlive() || depot.output().contains("Started Depot"));
        assertThat(denied.output()).contains("APPLICATION FAILED TO START",
                "--role=reader --on=items/depot-production");
        assertThat(admin.registry().find("depot").stream().flatMap(service -> service.instances().stream())).isEmpty();
    }

    private long publish(String item, String... lines) {
        PublishRequest request = new PublishRequest(ConfigFormat.PROPERTIES, String.join("\n", lines), null);
        return admin.configs().find(item).map(current -> admin.configs().publish(item, current.version(), request))
                .orElseGet(() -> admin.configs().create(item, request)).version();
    }

    private String check(String item, String content) {
        return admin.api().ask(ApiCall.post("/namespaces/{namespace}/configs/{item}/check", namespace, item)
                .body(new PublishRequest(ConfigFormat.PROPERTIES, content, null)), JsonNode.class).path("rejections")
                .toString();
    }

    private void applied(long version) {
        SOON.until(() -> get("/configs/depot/clients").path("named").values().stream()
                .anyMatch(client -> client.path("appliedVersion").asLong() == version));
    }

    private void emptyDisk() throws IOException, InterruptedException {
        depot.stop();
        FileSystemUtils.deleteRecursively(directory.resolve(".roster"));
    }

    private void replace(String... arguments) throws Exception {
        emptyDisk();
        depot.start(arguments);
        SOON.ignoreExceptions().until(() -> admin.registry().get("depot", depot.id()).status().isHealthy());
        // It tells its versions together with its reports, within a second.
        SOON.during(Duration.ofSeconds(2)).until(depot::isAlive);
    }

    private String failedReplacement() throws Exception {
        emptyDisk();
        JavaProcess process = depot.launch();
        assertThat(process.awaitExit()).as(process::output).isNotZero();
        return process.output();
    }

    private List<JsonNode> regressions() {
        return List.copyOf(get("/overview").path("regressions").values());
    }

    private JsonNode get(String path) {
        return admin.api().ask(ApiCall.get("/namespaces/{namespace}" + path, namespace), JsonNode.class);
    }
}
