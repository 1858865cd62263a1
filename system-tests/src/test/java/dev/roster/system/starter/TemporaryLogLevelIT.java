package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.logging.LogLevelRequest;
import dev.roster.api.logging.LogLevelSupport;
import dev.roster.client.RosterClient;
import dev.roster.system.console.Chromium;
import dev.roster.system.console.ConsoleBrowser;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Raise a log level and see it end, in the log of a real application without Actuator. */
@Tag("long")
class TemporaryLogLevelIT {
    private static final String NAME = "till";
    private static final ConditionFactory SOON = await().atMost(Application.PATIENCE).ignoreExceptions();
    private static final Pattern LEFT_OUT = Pattern.compile("actuator|spring-boot-health|jdbc|jpa|hibernate|Hikari");
    private static final String FIND_FLAWS = """
            async () => {
              const { violations } = await axe.run({ resultTypes: ['violations'], preload: false });
              const flaws = violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 200)}`);
              const { scrollWidth, clientWidth, outerHTML } = document.documentElement;
              if (scrollWidth > clientWidth) flaws.push(`is ${scrollWidth} pixels wide`);
              return flaws.concat(outerHTML.match(/[?][?][\\w.-]+[?][?]/g) ?? []);
            }""";

    @TempDir
    private Path directory;

    private int sales;

    @Test
    void raisesALevelInTheConsoleAndSeesItEnd() throws Exception {
        try (RosterProcess server = startServer();
                Application till = application(server, BootLine.BOOT_4_2)) {
            RosterClient admin = server.client();
            admin.configs().create(NAME, document("logging.level.com.shop=INFO"));
            awaitRegistration(admin, till.issueToken().start());
            assertThat(lowestLevel(till)).isEqualTo("INFO");

            try (Chromium chromium = new Chromium(); ConsoleBrowser console = chromium.window(server.address(), true)) {
                console.signIn("admin", server.adminPassword());
                console.open("/console/ns/default/services/till/instances/" + till.id());
                raiseAndEnd(console, admin, till);
            }

            admin.logLevels().set(NAME, till.id(),
                    new LogLevelRequest("com.shop", "DEBUG", Duration.ofSeconds(20), null));
            SOON.until(() -> lowestLevel(till).equals("DEBUG"));
            server.kill();
            assertThat(lowestLevel(till)).as("losing the server does not end it").isEqualTo("DEBUG");
            SOON.until(() -> lowestLevel(till).equals("WARN"));

            // A later level shows that the stream is back, and has not revived the first.
            server.restart();
            SOON.until(() -> admin.logLevels().set(NAME, till.id(),
                    new LogLevelRequest("sql", "WARN", null, null)) != null);
            SOON.until(() -> till.output().contains("Temporary log level WARN for sql begins"));
            assertThat(lowestLevel(till)).isEqualTo("WARN");
            till.output().lines().filter(line -> line.contains("Temporary log level")).forEach(System.out::println);
        }
    }

    private void raiseAndEnd(ConsoleBrowser console, RosterClient admin, Application till) throws Exception {
        Page page = console.page();
        Locator card = page.locator("#log-levels");
        check(console, "log-levels-none");
        card.getByText("Set log level…").click();
        PlaywrightAssertions.assertThat(page.locator("#logger")).isFocused();
        check(console, "log-levels-form");
        page.keyboard().type("com.shop");
        page.keyboard().press("Enter");
        PlaywrightAssertions.assertThat(card).containsText("In effect");
        assertThat(lowestLevel(till)).isEqualTo("DEBUG");
        System.out.println("Raising a log level: 1 click, the logger's name (8 keys) and Enter");
        check(console, "log-levels-in-effect");

        admin.configs().publish(NAME, 1, document("logging.level.com.shop=WARN"));
        SOON.until(
                () -> admin.configs().adoption(NAME).version() == 2 && admin.configs().adoption(NAME).applied() == 1);
        assertThat(lowestLevel(till)).as("after a refresh").isEqualTo("DEBUG");

        card.getByRole(AriaRole.BUTTON).click();
        page.mouse().move(0, 0);
        PlaywrightAssertions.assertThat(card).containsText("No temporary log level is set");
        assertThat(lowestLevel(till)).as("what the refresh configured").isEqualTo("WARN");
        System.out.println("Ending it early: 1 click");

        // An hour is started and replaced by a second, so that nothing has to be seen within that second.
        admin.logLevels().set(NAME, till.id(), new LogLevelRequest("com.shop", "DEBUG", Duration.ofHours(1), null));
        PlaywrightAssertions.assertThat(card).containsText("In effect");
        admin.logLevels().set(NAME, till.id(), new LogLevelRequest("com.shop", "DEBUG", Duration.ofSeconds(1), null));
        PlaywrightAssertions.assertThat(card).containsText("No temporary log level is set");
        SOON.until(() -> lowestLevel(till).equals("WARN"));
        System.out.println("Seeing it end by itself: no click");
    }

    @Test
    void worksOnSpringBoot3WithoutAnyOtherSubscriptionUnlessItOptsOut() throws Exception {
        try (RosterProcess server = startServer();
                Application till = application(server, BootLine.BOOT_3_5)) {
            RosterClient admin = server.client();
            Path properties = directory.resolve("classes/application.properties");
            Files.writeString(properties, Files.readString(properties).replace("spring.config.import=", "unused="));
            awaitRegistration(admin,
                    till.issueToken().start("--logging.group.shop=com.shop", "--logging.level.root=INFO"));

            admin.logLevels().set(NAME, till.id(), new LogLevelRequest("root", "WARN", null, null));
            SOON.until(() -> lowestLevel(till).equals("WARN"));
            admin.logLevels().set(NAME, till.id(), new LogLevelRequest("shop", "DEBUG", null, null));
            SOON.until(() -> lowestLevel(till).equals("DEBUG"));
            admin.logLevels().end(NAME, till.id(), "shop");
            SOON.until(() -> lowestLevel(till).equals("WARN"));
            admin.logLevels().end(NAME, till.id(), "ROOT");
            SOON.until(() -> admin.logLevels().list(NAME, till.id()).levels().isEmpty());
            assertThat(lowestLevel(till)).isEqualTo("INFO");

            LogLevelRequest debug = new LogLevelRequest("com.shop", "DEBUG", null, null);
            admin.logLevels().set(NAME, till.id(), debug);
            till.start("--roster.log-levels.enabled=false");
            SOON.until(() -> admin.logLevels().list(NAME, till.id()).support() == LogLevelSupport.DISABLED);
            assertThatThrownBy(() -> admin.logLevels().set(NAME, till.id(), debug)).hasMessageContaining("opted out");
            assertThat(lowestLevel(till)).isEqualTo("INFO");
        }
    }

    private static RosterProcess startServer() {
        return RosterProcess.builder().startTimeout(Duration.ofMinutes(3)).build().start().awaitReady();
    }

    private Application application(RosterProcess server, BootLine line) throws IOException {
        return new Application(server, "default", NAME, line, directory,
                line.jars().stream().filter(jar -> !LEFT_OUT.matcher(jar.getFileName().toString()).find()).toList());
    }

    private static void awaitRegistration(RosterClient admin, Application till) {
        SOON.until(() -> admin.logLevels().list(NAME, till.id()).support() == LogLevelSupport.ENABLED);
    }

    /** Makes a sale, and returns the lowest level at which the log has it. */
    private String lowestLevel(Application till) throws IOException, InterruptedException {
        int number = ++sales;
        assertThat(till.get("/sales/" + number)).isEqualTo("sold");
        return Stream.of("DEBUG", "INFO", "WARN")
                .filter(level -> till.output().contains("sale " + number + " at " + level))
                .findFirst().orElseThrow();
    }

    /** Runs axe, wide and light, and narrow and dark. */
    static void check(ConsoleBrowser console, String name) {
        Page page = console.page();
        // A hidden page is not refreshed, so nothing is replaced while axe looks at it.
        page.evaluate("void Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
        page.evaluate(AxeBuilder.getAxeScript());
        for (int width : List.of(390, 1440)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE)
                    .setColorScheme(width == 390 ? ColorScheme.DARK : ColorScheme.LIGHT));
            page.setViewportSize(width, 860);
            console.screenshot(name + "-" + width);
            assertThat((List<?>) page.evaluate(FIND_FLAWS)).as("%s at %d pixels", name, width).isEmpty();
        }
        page.evaluate("delete document.hidden");
    }

    private static PublishRequest document(String content) {
        return new PublishRequest(ConfigFormat.PROPERTIES, content, null);
    }
}
