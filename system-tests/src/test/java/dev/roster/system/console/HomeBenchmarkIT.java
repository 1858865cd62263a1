package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigFormat;
import dev.roster.system.released.ReleasedServer;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Prints the response times of the home page and the timeline with 2,000 applications in five environments, beside those of
 * the last release with the same data. {@code -Droster.baseline.jar} names another server to compare with.
 */
@Tag("long")
@Isolated
class HomeBenchmarkIT {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int APPLICATIONS = 2000;
    private static final int BATCH = 50;
    private static final int ROUNDS = 60;
    private static final String PRODUCTION = "/console/ns/production";

    @Test
    void comparesThePagesWithTheLastRelease() throws Exception {
        Path baseline = Optional.ofNullable(System.getProperty("roster.baseline.jar")).map(Path::of)
                .orElseGet(ReleasedServer.last()::jar);
        try (Chromium chromium = new Chromium();
                RosterProcess earlier = RosterProcess.builder().serverJar(baseline).build();
                RosterProcess current = RosterProcess.builder().build();
                ConsoleBrowser before = fill(chromium, earlier);
                ConsoleBrowser after = fill(chromium, current)) {
            compare(before, after, "/console", "2,000 applications");
            compare(before, after, PRODUCTION + "/activity", "Older");
            compare(before, after, PRODUCTION + "/activity?topic=configuration", "changed from 0 to 1");
            compare(before, after, PRODUCTION + "/apps/app7/activity", "Activity of app7");
            after.open("/console");
            for (int width : List.of(1440, 390)) {
                after.page().setViewportSize(width, 860);
                after.screenshot("home-huge-" + width);
                assertThat(after.violations()).isEmpty();
            }
        }
    }

    private static ConsoleBrowser fill(Chromium chromium, RosterProcess server) throws Exception {
        server.start().awaitReady(PATIENCE);
        try (ExecutorService threads = Executors.newFixedThreadPool(32)) {
            for (String namespace : List.of("dev", "test", "qa", "staging", "production")) {
                Caller caller = new Caller(server.client().retryingFor(PATIENCE).inNamespace(namespace));
                for (Future<?> done : IntStream.range(0, APPLICATIONS).mapToObj(i -> threads.submit(() -> caller.put(
                        "/services/app" + i + "/instances/1",
                        Map.of("host", "127.0.0.1", "port", 8080, "persistent", true, "version", "1.4." + i % 7))))
                        .toList()) {
                    done.get();
                }
                IntStream.range(0, APPLICATIONS / BATCH).forEach(batch -> publish(caller, batch, 0));
                publish(caller, 0, 1);
            }
        }
        ConsoleBrowser console = chromium.window(server.address(), true);
        console.signIn("admin", server.adminPassword());
        // This page does not refresh itself.
        console.open("/console/account");
        return console;
    }

    private static void publish(Caller caller, int batch, long base) {
        caller.post("/config-changes", Map.of("changes", IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                .mapToObj(i -> new ConfigChangeRequest("app" + i, ConfigChangeRequest.Action.PUBLISH,
                        base == 0 ? null : base, ConfigFormat.YAML, "size: " + base, null, null))
                .toList()));
    }

    /** The servers take turns, and the first half of the rounds warms them up. */
    private static void compare(ConsoleBrowser before, ConsoleBrowser after, String path, String text) {
        List<double[]> rounds = IntStream.range(0, 2 * ROUNDS)
                .mapToObj(_ -> new double[]{millis(before, path, text), millis(after, path, text)})
                .toList().subList(ROUNDS, 2 * ROUNDS);
        double[] medians = IntStream.of(0, 1)
                .mapToDouble(side -> rounds.stream().mapToDouble(round -> round[side]).sorted().toArray()[ROUNDS / 2])
                .toArray();
        System.out.printf("%s: %.1f ms, before: %.1f ms, ratio %.2f%n", path, medians[1], medians[0],
                medians[1] / medians[0]);
    }

    private static double millis(ConsoleBrowser console, String path, String text) {
        double millis = ((Number) console.page().evaluate("""
                async ([path, text]) => {
                  const began = performance.now();
                  const html = await (await fetch(path, { headers: { Accept: 'text/html' }, cache: 'no-store' })).text();
                  return html.includes(text) ? performance.now() - began : -1;
                }""", List.of(path, text))).doubleValue();
        assertThat(millis).as("whether %s has '%s'", path, text).isNotEqualTo(-1);
        return millis;
    }
}
