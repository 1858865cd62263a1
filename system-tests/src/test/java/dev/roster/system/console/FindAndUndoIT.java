package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A user finds a change, undoes it where it is shown, and reads about both afterwards. Each test has its own environment. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FindAndUndoIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Map<String, ?> INSTANCE = Map.of("host", "127.0.0.1", "port", 8080, "persistent", true);

    private RosterProcess server;
    private Chromium chromium;
    private ConsoleBrowser console;
    private Caller admin;
    private int environments;

    @BeforeAll
    void start() throws Exception {
        server = RosterProcess.builder().startTimeout(PATIENCE).build();
        chromium = new Chromium();
        console = chromium.window(server.start().awaitReady().address(), true);
        server.client().api()
                .tell(ApiCall.put("/users/dana").body(Map.of("role", "editor", "password", Company.PASSWORD)));
        console.signIn("admin", server.adminPassword());
    }

    @AfterAll
    void stop() throws Exception {
        try (var _ = server; var _ = chromium) {
            console.close();
        }
    }

    @BeforeEach
    void publishThreeVersions() {
        admin = new Caller(server.client()).in("shop" + ++environments);
        admin.publish("orders", 0, "max-items: 10\ntext: a\n", "");
        admin.as("dana").publish("orders", 1, "max-items: 0\ntext: a\n", "");
        admin.publish("orders", 2, "max-items: 0\ntext: b\n", "");
    }

    @Test
    void undoStandsInTheHistoryAndReturnsThere() {
        open("/configs/orders/history");
        Locator undo = ConsoleBrowser.link(console.row("dana"), "Undo version 2 of orders");
        assertThat(undo.count()).as("links to undo the version").isOne();
        assertThat(console.violations()).isEmpty();

        console.click(undo);
        console.press("Undo now");

        assertThat(console.page().url()).endsWith("/configs/orders/history");
        assertThat(admin.client().configs().get("orders").content()).isEqualTo("max-items: 10\ntext: b\n");
    }

    @Test
    void anUndoWithoutErrorsDoesNotSpeakOfErrorRates() {
        open("/undo?item=orders&version=2");
        console.press("Undo now");

        assertThat(console.main().innerText()).contains("The undo is published").doesNotContain("Error rates");
    }

    @Test
    void activityFiltersByPersonTimeAndProperty() {
        open("/activity");
        assertThat(console.main().innerText()).contains("Person", "Property or flag", "Last hour");
        assertThat(console.violations()).isEmpty();

        console.follow("Last hour");
        console.field("Person").fill("dana");
        console.press("Filter");
        assertThat(rows()).singleElement().asString().contains("max-items changed from 10 to 0");

        console.field("Person").clear();
        console.field("Property or flag").fill("maxItems");
        console.press("Filter");
        assertThat(rows()).hasSize(2).allMatch(row -> row.contains("max-items"));
    }

    @Test
    void activityFoldsRestarts() {
        admin.put("/services/orders/instances/0", INSTANCE);
        for (int id = 0; id < 3; id++) {
            admin.delete("/services/orders/instances/" + id);
            admin.put("/services/orders/instances/" + (id + 1), INSTANCE);
        }

        assertThat(open("/activity")).doesNotContain("stopped").contains("3 routine restarts");
    }

    @Test
    void activityKeepsEveryEventOfACanary() {
        admin.put("/services/orders/instances/a", INSTANCE);
        admin.publish("roster.routing.orders", 0, "canary: {version: '2', steps: [5, 50], interval: 1h}", "");
        await().pollInSameThread().ignoreExceptions().atMost(PATIENCE)
                .until(() -> admin.get("/services/orders/canary", Object.class) != null);
        admin.as("dana").post("/services/orders/canary/actions", Map.of("action", "roll_back", "version", "2"));
        admin.post("/services/orders/canary/actions", Map.of("action", "restart", "version", "2"));
        admin.post("/services/orders/canary/actions", Map.of("action", "pause", "version", "2"));

        assertThat(open("/activity?topic=deployments")).containsSubsequence("paused: step 1, 5 %",
                "began its canary 2: step 1, 5 %", "rolled back: step 1", "dana");
    }

    @Test
    void aSecretIsNoMaskInTheActivityAndItsChangeIsADifference() {
        admin.publish("orders", 3, "password: '{secret}first'\n", "");
        admin.publish("orders", 4, "password: '{secret}second'\n", "");

        assertThat(open("/activity") + open("/configs/orders/compare?from=4&to=5")).doesNotContain("set to {cipher}",
                "The texts are the same");
    }

    @Test
    void theAuditLogNamesWhatWasDoneAndNoPreview() {
        admin.put("/services/orders/instances/a", INSTANCE);
        open("/undo?item=orders&version=2");
        admin.post("/instances/actions", Map.of("action", "remove", "service", "orders", "ids", List.of("a")));

        await().pollInSameThread().atMost(PATIENCE).until(() -> console
                .open("/console/audit?namespace=" + admin.client().namespace()).text().contains("instance.change"));

        assertThat(console.page().locator("th[scope=row]").allInnerTexts()).noneMatch(row -> row.contains("review"))
                .anyMatch(row -> row.startsWith("Remove instance"));
        assertThat(console.violations()).isEmpty();
    }

    private String open(String path) {
        console.open("/console/ns/" + admin.client().namespace() + path);
        return console.main().innerText();
    }

    private List<String> rows() {
        return console.page().locator(".timeline li").allInnerTexts();
    }
}
