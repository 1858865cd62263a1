package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceChange;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceHistory;
import dev.roster.api.registry.ServiceNeed;
import dev.roster.api.registry.ServiceReport;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.system.console.Chromium;
import dev.roster.system.console.ConsoleBrowser;
import dev.roster.test.RosterServerExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the API and the console say about an ordinary application with default settings and the token of
 * {@code bin/roster app}. The tests run in order and share the application, since its start is the slow part.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OrdinaryApplicationContract {

    private static final String NAME = "billing";
    private static final String PROFILE = "--spring.profiles.active=prod";
    private static final String POOL_SIZE = "spring.datasource.hikari.maximum-pool-size";
    private static final String URL = "spring.datasource.url";
    private static final String MAX_AMOUNT = "billing.max-amount";

    @RegisterExtension
    final RosterServerExtension roster = new RosterServerExtension();

    private final BootLine line;
    private final Map<String, String> published = new TreeMap<>(Map.of(MAX_AMOUNT, "500", URL, "jdbc:h2:mem:first",
            "invoice.footer", "{secret}Thank you", "invoice.copies", "1"));
    private RosterClient admin;
    private Application billing;
    private Chromium chromium;
    private ConsoleBrowser console;

    OrdinaryApplicationContract(BootLine line) {
        this.line = line;
    }

    @BeforeAll
    void prepare(@TempDir Path directory) throws IOException {
        admin = roster.client();
        admin.configs().create(NAME, new PublishRequest(ConfigFormat.PROPERTIES, document(Map.of()), null));
        billing = new Application(roster, "default", NAME, line, directory);
        chromium = new Chromium();
        console = chromium.window(roster.address(), false);
        console.signIn("admin", roster.adminPassword());
    }

    @AfterAll
    void end() {
        billing.close();
        if (chromium != null) {
            console.close();
            chromium.close();
        }
    }

    @Test
    @Order(1)
    void isToldHowToGetATokenThatReadsSecretsAndThenStarts() throws Exception {
        assertThat(billing.issueToken().launch().awaitExit()).isOne();
        assertThat(billing.output()).contains("bin/roster app billing --secrets").doesNotContain("corrected version");

        billing.issueToken("--secrets").start(PROFILE, "--management.endpoints.web.exposure.include=health,metrics");

        assertThat(billing.get("/observed")).contains("\"footer\":\"Thank you\"");
    }

    @Test
    @Order(2)
    void keepsItsOtherItemsWhenThatOfAProfileIsDenied() throws Exception {
        // Only now, since it would have stopped the start.
        admin.configs().create(NAME + "-prod", new PublishRequest(ConfigFormat.PROPERTIES, POOL_SIZE + "=7", null));
        assertThat(billing.get("/observed")).contains("\"maxAmount\":500", "jdbc:h2:mem:first", "\"poolSize\":10");
        soon(() -> assertThat(instance().metadata()).containsEntry("roster.config.denied",
                "application-prod,billing-prod"));
        assertThat(servicesThatNeedAttention()).isOne();
        assertThat(page("/services/billing", "denied")).contains("Access to configuration is denied", "billing-prod");

        console.press("Grant to billing");

        soon(() -> assertThat(billing.get("/observed")).contains("\"poolSize\":7"));
        soon(() -> assertThat(servicesThatNeedAttention()).isZero());
        admin.configs().deleteInUse(NAME + "-prod", 1);
    }

    @Test
    @Order(3)
    void hasOneIdentityAndTheFactsOfItsBuild() throws Exception {
        Instance instance = instance();
        assertThat(instance.version()).isEqualTo("1.4.2");
        assertThat(instance.metadata()).containsEntry("git.commit", "4f2a9c1").containsEntry("profiles", "prod")
                .containsKeys("start-time", "java.version", "spring-boot.version");
        soon(() -> assertThat(client().instance()).isEqualTo(billing.id()));

        page("/services/billing", "service");
        assertThat(console.page().locator("td[data-label=Config]").innerText()).startsWith("1");
        assertThat(console.page().locator("td.word").allInnerTexts()).contains("1.4.2");
        assertThat(page("/configs/billing/clients", "clients")).contains(billing.id());
        assertThat(billing.get("/actuator/metrics")).contains("roster.client.calls");
    }

    @Test
    @Order(4)
    void rollsBackAGrayReleaseThatARecordCannotBind() {
        GrayRelease release = rolledBack(Map.of(MAX_AMOUNT, "many"));

        assertThat(release.timeline().getLast().detail()).contains(MAX_AMOUNT, "expected int");
        assertThat(page("/releases/billing/" + release.version(), "rolled-back")).contains("Rolled back", MAX_AMOUNT);
    }

    @Test
    @Order(5)
    void rollsBackAGrayReleaseThatTurnsItDown() {
        GrayRelease release = rolledBack(Map.of("bank.host", "nowhere"));

        assertThat(page("/releases/billing/" + release.version(), "rolled-back-unhealthy")).contains("Rolled back");
        soon(() -> assertThat(instance().status()).isEqualTo(InstanceStatus.UP));
    }

    @Test
    @Order(6)
    void isShownAsDownButKeepsItsCallersAsTheOnlyInstance() {
        publish(Map.of("bank.host", "nowhere"));

        soon(() -> assertThat(instance().status()).isEqualTo(InstanceStatus.DOWN));
        soon(() -> assertThat(admin.registry().find(NAME).orElseThrow().instances()).as("what callers get")
                .extracting(Instance::status).containsExactly(InstanceStatus.WARNING));
        assertThat(instance().failing()).singleElement().satisfies(indicator -> {
            assertThat(indicator.name()).isEqualTo("bank");
            assertThat(indicator.message()).contains("no route to https://***@nowhere/pay");
        });
        assertThat(servicesThatNeedAttention()).isOne();
        assertThat(page("", "overview-down")).contains("needs attention", NAME);
        assertThat(page("/services/billing", "service-down")).contains(billing.id(), "Down", "bank");
        assertThat(page("/services/billing/instances/" + billing.id(), "instance-down"))
                .contains("bank", "no route to https://***@nowhere/pay").doesNotContain("hunter2");

        publish(Map.of("bank.host", "bank"));
        soon(() -> assertThat(instance().status()).isEqualTo(InstanceStatus.UP));
    }

    @Test
    @Order(7)
    void reportsWhichChangedPropertiesAreInEffect() throws Exception {
        long version = publish(Map.of(POOL_SIZE, "3", URL, "jdbc:h2:mem:second", MAX_AMOUNT, "900", "invoice.footer",
                "Goodbye", "invoice.copies", "2"));

        soon(() -> assertThat(client().appliedVersion()).isEqualTo(version));
        assertThat(billing.get("/observed")).contains("\"poolSize\":3", "jdbc:h2:mem:first", "\"maxAmount\":500",
                "Thank you");
        assertThat(client().properties()).extracting(PropertyReport::name, PropertyReport::state).contains(
                tuple(POOL_SIZE, PropertyState.IN_EFFECT), tuple(URL, PropertyState.NEEDS_RESTART),
                tuple(MAX_AMOUNT, PropertyState.NEEDS_RESTART), tuple("invoice.footer", PropertyState.NEEDS_RESTART),
                tuple("invoice.copies", PropertyState.NOT_USED));
        assertThat(admin.configs().adoption(NAME).applied()).isZero();
        assertThat(page("/configs/billing", "needs-restart")).contains("1 client needs a restart", "dataSource");
    }

    @Test
    @Order(8)
    void rejectsWhatARecordCannotBindAndStartsAgainWithoutIt() throws Exception {
        long good = admin.configs().get(NAME).version();
        long bad = publish(Map.of(MAX_AMOUNT, "many"));
        ThrowingRunnable rejected = () -> assertThat(client()).satisfies(client -> {
            assertThat(List.of(client.fetchedVersion(), client.appliedVersion())).containsExactly(bad, good);
            assertThat(client.errors()).singleElement()
                    .satisfies(error -> assertThat(error.property()).isEqualTo(MAX_AMOUNT));
        });
        soon(rejected);
        assertThat(page("/configs/billing", "rejected")).contains(MAX_AMOUNT, "expected int");
        String started = instance().metadata().get("start-time");

        billing.start(PROFILE);

        // The killed process has the same id, and stays listed until this one registers.
        soon(() -> assertThat(instance().metadata().get("start-time")).isNotNull().isNotEqualTo(started));
        assertThat(billing.get("/observed")).contains("\"maxAmount\":900", "jdbc:h2:mem:second");
        soon(() -> assertThat(client().properties()).extracting(PropertyReport::state)
                .doesNotContain(PropertyState.NEEDS_RESTART));
        soon(rejected);
    }

    @Test
    @Order(9)
    void leavesAServiceThatNeedsAttentionUntilItIsRetired() throws Exception {
        billing.stop();

        assertThat(admin.api().ask(ApiCall.get("/namespaces/default/services/billing/history"), ServiceHistory.class)
                .changes()).extracting(InstanceChange::cause)
                .contains(InstanceChange.Cause.UNHEALTHY, InstanceChange.Cause.DEREGISTERED);
        soon(() -> assertThat(servicesThatNeedAttention()).isOne());
        assertThat(page("/services", "services-lost")).contains(NAME).doesNotContain("No service has registered");
        assertThat(page("/services/billing", "lost")).contains("lost its last instance");

        console.press("Retire service");

        assertThat(servicesThatNeedAttention()).isZero();
    }

    /** Aims a gray release at the instance's id in the registry, and waits until it has been rolled back. */
    private GrayRelease rolledBack(Map<String, String> changes) {
        long stable = admin.configs().get(NAME).version();
        GrayStep step = new GrayStep(List.of(billing.id()), null, null, null, Duration.ofSeconds(30));
        long version = admin.configs().startGrayRelease(NAME, stable, new GrayReleaseRequest(null,
                ConfigFormat.PROPERTIES, document(changes), null, List.of(step), true, null, null, null)).version();
        GrayRelease ended = await().atMost(Application.PATIENCE).until(() -> admin.configs().grayRelease(NAME, version),
                release -> release.status() != GrayRelease.Status.RUNNING);
        assertThat(ended.status()).isEqualTo(GrayRelease.Status.ROLLED_BACK);
        soon(() -> assertThat(List.of(client().fetchedVersion(), client().appliedVersion())).containsOnly(stable));
        return ended;
    }

    private long publish(Map<String, String> changes) {
        published.putAll(changes);
        return admin.configs().publish(NAME, admin.configs().get(NAME).version(),
                new PublishRequest(ConfigFormat.PROPERTIES, document(Map.of()), null)).version();
    }

    private String document(Map<String, String> changes) {
        Map<String, String> all = new TreeMap<>(published);
        all.putAll(changes);
        return all.entrySet().stream().map(Objects::toString).collect(Collectors.joining("\n"));
    }

    private Instance instance() {
        return admin.registry().get(NAME, billing.id());
    }

    private ItemClient client() {
        return admin.api().ask(ApiCall.get("/namespaces/default/configs/billing/clients"), ItemClients.class).named()
                .getFirst();
    }

    private int servicesThatNeedAttention() {
        return admin.api().ask(ApiCall.get("/namespaces/default/service-report"), ServiceReport.class)
                .count(ServiceNeed.ATTENTION);
    }

    /** Opens a page of the namespace, keeps a screenshot, and returns its text. */
    private String page(String path, String screenshot) {
        console.open("/console/ns/default" + path);
        console.screenshot("boot-" + line.version() + "-" + screenshot);
        return console.page().locator("main").innerText();
    }

    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Application.PATIENCE).ignoreExceptions().untilAsserted(assertion);
    }
}
