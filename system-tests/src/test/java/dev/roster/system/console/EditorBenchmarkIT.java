package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterServerExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.json.JsonMapper;

/** Prints how fast the editor is with a document of 1 MB and 10,000 known properties, and what its scripts weigh. */
@Tag("long")
@Isolated
class EditorBenchmarkIT {
    private static final int PROPERTIES = 10_000;
    private static final int ROUNDS = 20;

    /** A message that is posted from an animation frame arrives after that frame was painted. */
    private static final String MEASURE_NEXT_KEY = """
            selector => {
              window.measured = new Promise((resolve, reject) => addEventListener('keydown', key => {
                const length = () => document.querySelector('.cm-activeLine').textContent.length;
                const before = length();
                const frame = () => {
                  if (performance.now() - key.timeStamp > 60000) {
                    return reject(new Error(`no ${selector} in line "${document.querySelector('.cm-activeLine').textContent}"`));
                  }
                  if (length() === before || !document.querySelector(selector)) return requestAnimationFrame(frame);
                  const channel = new MessageChannel();
                  channel.port1.onmessage = () => resolve(performance.now() - key.timeStamp);
                  channel.port2.postMessage(0);
                };
                requestAnimationFrame(frame);
              }, { once: true, capture: true }));
            }""";
    private static final String SCRIPTS = """
            () => performance.getEntriesByType('resource').filter(each => each.name.includes('/modules/'))
              .reduce((sum, each) => sum + each.encodedBodySize, 0)""";

    @RegisterExtension
    static final RosterServerExtension roster = new RosterServerExtension();

    @Test
    void typesAndCompletes() {
        byte[] metadata = JsonMapper.shared().writeValueAsBytes(Map.of("properties", IntStream.range(0, PROPERTIES)
                .mapToObj(i -> Map.of("name", "shop.group" + i / 20 + ".setting" + i, "type", "java.lang.String",
                        "description", "What setting " + i + " does, in a sentence of the usual length."))
                .toList()));
        roster.client().api().tell(ApiCall.post("/namespaces/default/config-metadata/large").body(metadata));
        StringBuilder text = new StringBuilder("shop:\n");
        for (int i = 0; i < PROPERTIES; i++) {
            text.append(i % 20 == 0 ? "  group" + i / 20 + ":\n" : "").append("    # Why setting ").append(i)
                    .append(" has this value\n    setting").append(i).append(": https://host-").append(i)
                    .append(".shop.example/a/long/path/v1\n");
        }
        assertThat(text.length()).isBetween(1_000_000, 1_040_000);
        new Caller(roster.client()).publish("large", 0, text.toString(), "large");

        try (Chromium chromium = new Chromium(); ConsoleBrowser console = chromium.window(roster.address(), true)) {
            Page page = console.page();
            console.signIn("admin", roster.adminPassword());
            console.open("/console/ns/default/editor?item=large&line=4");
            assertThat(page.locator("#line-notes")).containsText("shop.group0.setting0");
            int weight = (Integer) page.evaluate(SCRIPTS);
            System.out.printf("Document: %,d bytes; scripts: %,d bytes compressed%n", text.length(), weight);
            assertThat(weight).isBetween(50_000, 250_000);

            print("Key to paint, first lines", type(page, "abcdefghij".repeat(ROUNDS / 5)));
            page.keyboard().press("Control+End");
            page.keyboard().press("Backspace");
            print("Key to paint, last line", type(page, "abcdefghij".repeat(ROUNDS / 5)));

            page.keyboard().insertText("\n");
            page.keyboard().press("Shift+Home");
            page.keyboard().insertText("  ");
            List<Double> opening = new ArrayList<>();
            List<Double> narrowing = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                opening.add(measure(page, 'g', ".cm-tooltip-autocomplete li"));
                narrowing.add(measure(page, '7', ".cm-tooltip-autocomplete li"));
                page.keyboard().press("Backspace");
                page.keyboard().press("Backspace");
                assertThat(page.locator(".cm-tooltip-autocomplete")).hasCount(0);
            }
            print("Key to completion, all properties match", opening);
            print("Key to completion, next key", narrowing);
        }
    }

    private static List<Double> type(Page page, String keys) {
        return keys.chars().mapToObj(key -> measure(page, (char) key, ".cm-content")).toList();
    }

    private static double measure(Page page, char key, String awaited) {
        page.evaluate(MEASURE_NEXT_KEY, awaited);
        page.keyboard().press(String.valueOf(key));
        return ((Number) page.evaluate("window.measured")).doubleValue();
    }

    private static void print(String what, List<Double> millis) {
        List<Double> sorted = millis.stream().sorted().toList();
        System.out.printf("%s: median %.0f ms, 90th percentile %.0f ms, longest %.0f ms (%d keys)%n", what,
                sorted.get(sorted.size() / 2), sorted.get(sorted.size() * 9 / 10), sorted.getLast(), sorted.size());
    }
}
