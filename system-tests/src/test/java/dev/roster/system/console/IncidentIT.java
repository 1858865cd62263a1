package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import dev.roster.api.canary.CallSummary;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.RequestCharts;
import dev.roster.api.security.IssuedToken;
import dev.roster.client.ApiCall;
import dev.roster.system.JavaProcess;
import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * An editor who is on call ends outages of the demo's real applications on a phone, under required review and on three
 * members. Each cause is one of 31 changes, a quarter of a second apart. With a pause around the cause, it alone is named.
 */
@Tag("long")
@Isolated
class IncidentIT {
    private static final Path DEMO = Path.of("..", "config-samples", "demo").toAbsolutePath();
    private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(4)).pollInSameThread()
            .pollInterval(Duration.ofSeconds(1));
    private static final List<String> ITEMS = List.of("orders", "application", "inventory");
    private static final Duration PAUSE = Duration.ofSeconds(4);
    private static final String FLAGS = "roster.flags.inventory";

    @TempDir
    Path directory;
    private final List<AutoCloseable> running = new ArrayList<>();
    private RosterCluster cluster;
    private Caller production;
    private Caller reviewer;
    private ConsoleBrowser phone;
    private JavaProcess orders;
    private int notes;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    @Test
    void threeTapsEndEachOutageAndTheChartSurvivesTheLeader() throws Exception {
        Chromium chromium = keep(new Chromium());
        startShop();
        phone = keep(chromium.window(cluster.followers().getFirst().address(), true));
        phone.signIn("on-call", Company.PASSWORD);

        endOutage("orders", "max-items: 10", "max-items: 0", "after orders.max-items changed from 10 to 0.", PAUSE);
        endOutage("application", "currency: EUR", "currency: EURO", "after shop.currency changed from EUR to EURO.",
                PAUSE);
        endOutage(FLAGS, "Variant\": \"off", "Variant\": \"on", "after new-warehouse changed from “Off", PAUSE);
        endOutage("orders", "max-items: 10", "max-items: 0", "orders.max-items changed from 10 to 0", Duration.ZERO);
        look("application", "/console/ns/production/apps/orders");
        look("activity", "/console/ns/production/apps/orders/activity");

        long errors = chartedErrors();
        cluster.awaitLeader().kill();
        cluster.awaitLeader();
        assertThat(chartedErrors()).isGreaterThanOrEqualTo(errors).isGreaterThan(50);
    }

    private long chartedErrors() {
        return production.get("/services/orders/requests", RequestCharts.class).day().points().stream()
                .mapToLong(CallSummary::errors).sum();
    }

    private void startShop() throws IOException {
        cluster = keep(RosterCluster.start(3, member -> member.startTimeout(Duration.ofMinutes(4))));
        production = new Caller(cluster.client().retryingFor(Duration.ofMinutes(1)).inNamespace("production"));
        for (String item : ITEMS) {
            production.publish(item, 0,
                    Files.readString(DEMO.resolve("items/" + item + ".yaml")).strip() + "\n" + item + "-banner: 0\n",
                    "First version");
        }
        production.client().configs().create(FLAGS, new PublishRequest(ConfigFormat.JSON,
                Files.readString(DEMO.resolve("items/" + FLAGS + ".json")), null));
        cluster.client().api()
                .tell(ApiCall.put("/users/on-call").patient(Duration.ofMinutes(1))
                        .body(Map.of("role", "none", "password", Company.PASSWORD)));
        production.put("/grants/user:on-call",
                Map.of("grants", List.of(Map.of("role", "editor"), Map.of("role", "editor", "kind", "on_call"))));
        production.put("/publish-rules", Map.of("reviewRequired", true, "approvals", 1));
        production.in("staging").put("/grants/user:on-call", Map.of("grants", List.of(Map.of("role", "editor"))));
        for (String name : List.of("orders", "inventory")) {
            production.in("staging").put("/services/" + name + "/instances/1",
                    Map.of("host", "127.0.0.1", "port", 8080, "persistent", true, "version", "1.1.0"));
        }
        reviewer = production.as("on-call");
        // The first check of a password takes seconds on a busy machine.
        reviewer.client().api().tell(ApiCall.get("/identity").patient(Duration.ofMinutes(1)));
        start("inventory");
        orders = start("orders");
    }

    private JavaProcess start(String name) throws IOException {
        production.put("/applications/" + name, Map.of());
        Path home = Files.createDirectory(directory.resolve(name));
        Files.writeString(home.resolve("token"), production
                .post("/applications/" + name + "/tokens", Map.of("description", "demo"), IssuedToken.class).secret());
        return keep(JavaProcess.start(Runtime.version().feature(), home,
                List.of("-Duser.home=" + home, "-jar", DEMO.resolve("target/demo-sample.jar").toString(),
                        "--spring.application.name=" + name, "--roster.client.namespace=production",
                        "--roster.client.token-file=token",
                        "--roster.client.addresses="
                                + cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(",")))));
    }

    private void endOutage(String item, String good, String bad, String finding, Duration pause)
            throws InterruptedException {
        awaitRecovery();
        changeHarmlessly(15);
        // Both pauses are input: the server tells changes apart by the real time between them.
        Thread.sleep(pause);
        publish(item, good, bad);
        Thread.sleep(pause);
        changeHarmlessly(15);
        SOON.until(() -> lastOutcome().endsWith("20 of the last 20 orders failed")
                && production.get("/overview?application=orders", Overview.class).counts().failingServices() == 1);
        look("home-" + notes, "/console");
        Locator row = phone.page().locator(".failure").first();
        System.out.println(row.innerText().replaceAll("\\s+", " "));
        assertThat(phone.page().locator(".failure").allInnerTexts())
                .allSatisfy(text -> assertThat(text).contains("Errors rose from", finding));
        look("undo-" + notes, ConsoleBrowser.link(row, "Undo").getAttribute("href"));

        phone.open("/console");
        tap(ConsoleBrowser.link(row, "Undo"));
        tap(phone.field("Reason"));
        phone.page().keyboard().type("Orders fail");
        tap(phone.button("Undo now"));

        assertThat(phone.main().innerText()).contains("The undo is published");
        awaitRecovery();
        assertThat(production.client().configs().get("orders").content()).as("a later change")
                .contains("banner: " + (notes - 2));
    }

    private String lastOutcome() {
        return orders.output().lines().filter(line -> line.endsWith("orders failed")).reduce("", (_, last) -> last);
    }

    private void tap(Locator target) {
        PlaywrightAssertions.assertThat(target).isInViewport();
        phone.click(target);
    }

    private void awaitRecovery() {
        SOON.until(() -> production.get("/overview?application=orders", Overview.class).application(),
                status -> Double.valueOf(0).equals(status.errorPercent()) && status.health().equals("up"));
        SOON.untilAsserted(() -> assertThat(lastOutcome()).endsWith(" 0 of the last 20 orders failed"));
    }

    private void changeHarmlessly(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            publish(ITEMS.get(notes % ITEMS.size()), "banner: \\d+", "banner: " + ++notes);
        }
    }

    /** The admin proposes and publishes, and the editor approves. */
    private void publish(String item, String pattern, String replacement) throws InterruptedException {
        ConfigItem current = production.client().configs().get(item);
        ChangeSet set = production.draft("Update " + item,
                Map.of(item, current.content().replaceFirst(pattern, replacement)));
        production.act(reviewer.act(production.act(set, "request_review"), "approve"), "publish");
        // Paces the changes like a pipeline; it waits for no result.
        Thread.sleep(250);
    }

    /** Checks a page wide and narrow, in both themes and languages, and leaves it as on a phone. */
    private void look(String name, String path) {
        Page page = phone.page();
        for (String language : List.of("zh", "en")) {
            phone.chooseLanguage(language);
            phone.open(path);
            page.evaluate("void Object.defineProperty(document, 'hidden', { value: true })");
            page.evaluate(AxeBuilder.getAxeScript());
            for (int width : List.of(1440, 390)) {
                page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE)
                        .setColorScheme(
                                (width == 1440) == language.equals("en") ? ColorScheme.LIGHT : ColorScheme.DARK));
                page.setViewportSize(width, 844);
                phone.screenshot("incident-" + name + "-" + language + "-" + width);
                assertThat((List<?>) page.evaluate(EveryPageIT.FIND_FLAWS)).as(name).isEmpty();
            }
        }
    }

    private <T extends AutoCloseable> T keep(T one) {
        running.add(one);
        return one;
    }
}
