package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Page;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.api.flags.FeatureFlag;
import dev.roster.api.flags.FeatureFlags;
import dev.roster.api.flags.FlagStateRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.flags.FlagJson;
import dev.roster.system.JavaProcess;
import dev.roster.system.console.Chromium;
import dev.roster.system.console.ConsoleBrowser;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Feature flags in real applications, beside OpenFeature's own OFREP providers and flagd's evaluator. */
@Tag("e2e")
class FeatureFlagsIT {
    private static final ConditionFactory SOON = await().atMost(Application.PATIENCE).ignoreExceptions();
    private static final Pattern LEFT_OUT = Pattern.compile("jdbc|jpa|hibernate|Hikari");
    private static final String ITEM = "roster.flags.flagged";
    private static final int CONTEXTS = 10_000;

    @TempDir
    private Path directory;

    private RosterProcess server;
    private String flags;
    private String ofrep;

    @BeforeEach
    void start() throws IOException {
        server = RosterProcess.builder().startTimeout(Duration.ofMinutes(3)).build().start().awaitReady();
        flags = Files.readString(Path.of("applications/flagged/flags.json"));
        server.client().configs().create(ITEM, new PublishRequest(ConfigFormat.JSON, flags, null));
        ofrep = server.address() + "/api/flags/default/application,flagged";
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Tag("long")
    @Test
    void allProvidersAgree() throws Exception {
        assumeTrue(Files.isDirectory(Path.of("openfeature/node_modules")),
                "SKIPPED: the OFREP provider for Node.js is missing: 'bin/install-tools long' installs it");
        long seed = Long.getLong("roster.seed", 1);
        System.out.println("Seed " + seed);
        Random seeds = new Random(seed);
        try (Application application = application(BootLine.BOOT_4_2)) {
            application.start("--ofrep=" + ofrep, "--roster.flags.timeout=60s");
            for (int i = 0; i < CONTEXTS / 100; i++) {
                assertThat(application.get("/compare?seed=" + seeds.nextLong())).as(application::output)
                        .isEqualTo("equal");
            }
        }
        List<String> cases = Files.readAllLines(directory.resolve("cases"));
        Map<String, Long> outcomes = cases.stream().map(line -> FlagJson.fields(FlagJson.read(line))).collect(
                Collectors.groupingBy(one -> one.get("key") + " " + one.get("expected"), TreeMap::new,
                        Collectors.counting()));
        System.out.println(cases.size() + " evaluations: " + outcomes);
        assertThat(outcomes).as("every possible outcome").hasSize(19);

        Path log = directory.resolve("node-output");
        try (JavaProcess node = new JavaProcess(
                new ProcessBuilder("node", Path.of("openfeature/compare.mjs").toAbsolutePath().toString(), ofrep)
                        .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start(),
                log)) {
            node.process().waitFor(Duration.ofMinutes(15));
            assertThat(node.output()).endsWith(cases.size() + " equal\n");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void followsChangesAndOutlastsTheServer(BootLine line) throws Exception {
        try (Application application = application(line)) {
            application.start("--ofrep=" + ofrep, "--roster.flags.timeout=60s");
            assertThat(application.get("/fixed")).isEqualTo("true READY");
            ApiOperations api = server.client().api();
            SOON.until(() -> api.ask(ApiCall.get("/namespaces/default/flags"), FeatureFlags.class).items().stream()
                    .filter(flag -> flag.lastUsedAt() != null).map(FeatureFlag::key).toList().equals(List.of("fixed")));

            disable("flagged", "fixed");
            SOON.until(() -> application.get("/fixed").equals("false READY"));

            api.tell(ApiCall.post("/namespaces/default/configs/{item}/gray-releases", ITEM).replacing(2)
                    .body(Map.of("format", "json",
                            "content", flags, "steps",
                            List.of(Map.of("labels", Map.of("application", "flagged"), "bake", "PT5S")))));
            SOON.until(() -> server.client().configs().adoption(ITEM).version() == 4
                    && server.client().configs().adoption(ITEM).applied() == 1);

            server.kill();
            SOON.until(() -> application.get("/fixed").equals("true STALE"));
            application.stop();
            assertThat(application.start("--ofrep=" + ofrep).get("/fixed")).startsWith("true");
        }
    }

    @Test
    void theSampleFollowsTheKillSwitch() throws Exception {
        Path sample = Path.of("../config-samples/storefront").toAbsolutePath();
        server.client().configs().create("roster.flags.storefront", new PublishRequest(ConfigFormat.JSON,
                Files.readString(sample.resolve("configuration/roster.flags.storefront.json")), null));
        int port = FreePorts.next();
        URI checkout = URI.create("http://127.0.0.1:" + port + "/checkout?user=42&plan=beta");
        try (JavaProcess _ = JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-Duser.home=" + directory, "-jar",
                        sample.resolve("target/storefront-exec.jar").toString(), "--server.address=127.0.0.1",
                        "--server.port=" + port,
                        "--roster.client.addresses=" + server.address(), "--roster.client.username=admin",
                        "--roster.client.password=" + server.adminPassword()))) {
            SOON.until(() -> contentOf(checkout.toURL()).equals("new\n"));
            disable("storefront", "new-checkout");
            SOON.until(() -> contentOf(checkout.toURL()).equals("old\n"));
        }
    }

    @Tag("long")
    @Test
    void thePagesWorkInABrowser() {
        Map<String, Object> many = new TreeMap<>();
        for (int i = 0; i < 1000; i++) {
            many.put((i == 0 ? "A".repeat(110) : "flag-") + i,
                    Map.of("state", "ENABLED", "variants", Map.of("on", true), "metadata",
                            Map.of("expires", "2020-01-01", "owner", "payments", "description",
                                    "<b>x".repeat(i == 0 ? 100 : 1))));
        }
        server.client().configs().create("roster.flags.many",
                new PublishRequest(ConfigFormat.JSON, FlagJson.compact(Map.of("flags", many)), null));
        server.client().api().tell(ApiCall.put("/namespaces/default-prod/configs/" + ITEM)
                .body(new PublishRequest(ConfigFormat.JSON, flags.replace("255", "55"), null)));
        try (Chromium chromium = new Chromium(); ConsoleBrowser console = chromium.window(server.address(), true)) {
            console.signIn("admin", server.adminPassword());
            Page page = console.page();
            server.client().api().tell(ApiCall.put("/environments/empty").body(EnvironmentSettings.NONE));
            for (String path : List.of("empty/flags", "default/flags", "default/flags/flagged/theme",
                    "default/flags/flagged/fixed")) {
                console.open("/console/ns/" + path);
                TemporaryLogLevelIT.check(console, path.replace('/', '-'));
            }
            page.fill("[name=percent0]", "10");
            page.keyboard().press("Enter");
            page.locator("#flaw").waitFor();
            TemporaryLogLevelIT.check(console, "flags-flaw");

            console.open("/console/ns/default/flags/new?set=flagged");
            page.fill("[name=key]", "cart");
            page.getByText("Add a group of users").press("Enter");
            page.fill("[name=attribute0-0]", "plan");
            page.fill("[name=operand0-0]", "beta");
            page.getByText("Add a condition").press("Enter");
            page.selectOption("[name=test0-1]", "not-segment:staff");
            page.locator("#slider").press("PageUp");
            page.locator("#percent").press("Enter");
            page.locator("#go-PUBLISH").waitFor();
            TemporaryLogLevelIT.check(console, "flags-review");
            page.locator("#go-PUBLISH").press("Enter");
            assertThat(page.locator("[aria-current] > .sentence").innerText())
                    .isEqualTo("On for (plan beta and users outside segment staff) and 10 % of others");
            TemporaryLogLevelIT.check(console, "flags-published");

            for (String path : List.of("ns/default/flags?set=flagged",
                    "ns/default/flags/flagged/_segment?segment=staff",
                    "ns/default/configs/" + ITEM + "/history", "search?q=beta",
                    "ns/default/compare?application=flagged&to=default-prod")) {
                console.open("/console/" + path);
                TemporaryLogLevelIT.check(console, "flags-" + path.replaceAll("\\W", "-"));
            }
            server.client().api().tell(ApiCall.put("/namespaces/default/publish-rules").replacing(0)
                    .body(Map.of("reviewRequired", true)));
            console.open("/console/ns/default/flags/flagged/cart");
            page.locator("[role=switch]").press("Space");
            page.locator("#kill").waitFor();
            TemporaryLogLevelIT.check(console, "flags-kill");
            console.open("/console/ns/default/editor");
            assertThat(page.evaluate("Object.keys(sessionStorage).filter(key => key.includes('draft')).length"))
                    .isEqualTo(0);
        }
    }

    private void disable(String set, String flag) {
        server.client().api().tell(ApiCall.put("/namespaces/default/flag-sets/{set}/flags/{flag}/state", set, flag)
                .body(new FlagStateRequest(false, null)));
    }

    private Application application(BootLine line) throws IOException, InterruptedException {
        String openFeature = Files.readString(Path.of("openfeature/target/class-path"));
        return new Application(server, "default", "flagged", line, directory, Stream.concat(
                line.jars().stream().filter(jar -> !LEFT_OUT.matcher(jar.getFileName().toString()).find()),
                Stream.of(openFeature.split(File.pathSeparator)).map(Path::of)).toList()).issueToken();
    }
}
