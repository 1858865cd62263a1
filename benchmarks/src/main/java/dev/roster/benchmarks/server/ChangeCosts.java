package dev.roster.benchmarks.server;

import dev.roster.benchmarks.measure.HttpCalls;
import dev.roster.server.trust.MasterKeys;
import dev.roster.test.RosterCluster;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * How the time of a promotion, a revert and a restore grows with their size, and how long excessive nesting takes to reject. One
 * request runs at a time, through HTTP with a token; a cell is the median. Previews are measured, since they can be repeated.
 *
 * <p>Argument: rounds (15).
 */
public final class ChangeCosts {

    private static final int WARM_UP_ROUNDS = 15;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final HttpCalls http;
    private final String token;

    private ChangeCosts(HttpCalls http, String token) {
        this.http = http;
        this.token = token;
    }

    /** Runs the benchmark and prints its tables. */
    public static void main(String[] args) {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 15;
        String masterKey = MasterKeys.random(new SecureRandom());
        try (RosterCluster server = RosterCluster.start(1,
                member -> member.untunedJvm().property("roster.secrets.master-key", masterKey));
                HttpCalls http = new HttpCalls(server.addresses().getFirst())) {
            ChangeCosts costs = new ChangeCosts(http, server.token());
            System.out.printf(
                    "| Operation | 20 of 200 properties | 200 of 2,000 | Ratio |%n| --- | ---: | ---: | ---: |%n");
            for (String format : List.of("yaml", "properties")) {
                Map<String, Runnable> small = costs.operations(format, 200);
                costs.operations(format, 2_000).forEach((name, large) -> {
                    double[] millis = medians(rounds, Objects.requireNonNull(small.get(name)), large);
                    System.out.printf(Locale.ROOT, "| %s, %s | %.0f ms | %.0f ms | %.1f |%n", name, format, millis[0],
                            millis[1],
                            millis[1] / millis[0]);
                });
            }
            costs.nesting(rounds);
        }
        System.exit(0);
    }

    /** Prepares a namespace. A tenth of the properties differ: half of those are changed, a quarter added, a quarter removed. */
    private Map<String, Runnable> operations(String format, int size) {
        String stage = "/namespaces/stage-" + format + size;
        String live = "/namespaces/live-" + format + size;
        call("PUT", stage + "/configs/orders", document(format, size, 1, 0));
        call("PUT", live + "/configs/orders", document(format, size, 0, 0));
        List<String> differing = IntStream.range(0, size).filter(i -> i % 10 == 0).mapToObj(ChangeCosts::name).toList();
        Map<String, Object> promotion = Map.of("from", "stage-" + format + size, "application", "orders", "properties",
                differing, "preview", true);

        String undone = "/namespaces/undone-" + format + size;
        String then = call("PUT", undone + "/configs/orders", document(format, size, 0, 0)).get("publishedAt")
                .asString();
        long set = call("POST", undone + "/change-sets", Map.of("title", "A change")).get("id").asLong();
        Map<String, Object> draft = new HashMap<>(document(format, size, 1, 0));
        draft.putAll(Map.of("action", "publish", "baseVersion", 1));
        call("PUT", undone + "/change-sets/" + set + "/drafts/orders", draft, "If-Match", "*");
        call("POST", undone + "/change-sets/" + set + "/actions", Map.of("action", "publish"), "If-Match", "*");
        call("PUT", undone + "/configs/orders", document(format, size, 1, 1), "If-Match", "*");

        Map<String, Runnable> operations = new LinkedHashMap<>();
        operations.put("promotion", () -> call("POST", live + "/config-promotions", promotion));
        operations.put("revert after a later edit", () -> undo(undone, Map.of("changeSet", set, "preview", true)));
        operations.put("restore that keeps secrets", () -> undo(undone, Map.of("at", then, "preview", true)));
        return operations;
    }

    private void undo(String namespace, Map<String, Object> request) {
        JsonNode result = call("POST", namespace + "/config-undos", request);
        if (result.get("changes").size() != 1 || !result.get("conflicts").isEmpty()) {
            throw new IllegalStateException(result.toString());
        }
    }

    private static String name(int i) {
        return "group" + i / 20 + ".property" + i;
    }

    private static Map<String, Object> document(String format, int size, int generation, int later) {
        StringBuilder text = new StringBuilder();
        boolean yaml = format.equals("yaml");
        for (int i = 0; i < size; i++) {
            if (yaml && i % 20 == 0) {
                text.append("group").append(i / 20).append(":\n");
            }
            String value = i % 100 == 5 ? "{secret}s" + later : "v" + (i % 10 == 0 ? generation : i == 1 ? later : 0);
            if (i % 40 != (generation == 0 ? 10 : 30)) {
                text.append(yaml ? "  property" + i + ": '" + value + "'\n" : name(i) + "=" + value + "\n");
            }
        }
        return Map.of("format", format, "content", text.toString());
    }

    private void nesting(int rounds) {
        String brackets = "[".repeat(200_000);
        Map<String, Runnable> readers = new TreeMap<>(Map.of(
                "a YAML item",
                () -> rejected("PUT", "/namespaces/a/configs/a", Map.of("format", "yaml", "content", "a: " + brackets)),
                "a JSON item",
                () -> rejected("PUT", "/namespaces/a/configs/a",
                        Map.of("format", "json", "content", "{\"a\": " + brackets)),
                "a schema",
                () -> rejected("PUT", "/namespaces/a/configs/a/schema", Map.of("schema", "{\"a\": " + brackets)),
                "a manifest",
                () -> rejected("POST", "/manifests/preview", Map.of("files", Map.of("a.yml", "a: " + brackets))),
                "an OFREP context", () -> rejected("POST", "/../flags/a/a/ofrep/v1/evaluate/flags",
                        "{\"context\": " + brackets.substring(140_000))));
        System.out.printf("%n| 200 KB of brackets in | Rejected in |%n| --- | ---: |%n");
        readers.forEach(
                (name, call) -> System.out.printf(Locale.ROOT, "| %s | %.0f ms |%n", name, medians(rounds, call)[0]));
    }

    private static double[] medians(int rounds, Runnable... calls) {
        double[][] millis = new double[calls.length][rounds];
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (int i = 0; i < calls.length; i++) {
                long start = System.nanoTime();
                calls[i].run();
                millis[i][Math.max(round, 0)] = (System.nanoTime() - start) / 1e6;
            }
        }
        return Stream.of(millis).mapToDouble(all -> DoubleStream.of(all).sorted().toArray()[rounds / 2]).toArray();
    }

    private void rejected(String method, String path, Object body) {
        try {
            call(method, path, body);
        } catch (CompletionException e) {
            if (String.valueOf(e.getMessage()).contains("400")) {
                return;
            }
            throw e;
        }
        throw new IllegalStateException(path + " accepted the request");
    }

    private JsonNode call(String method, String path, Object body, String... headers) {
        HttpRequest.Builder request = http.request(URI.create("/api/v1" + path).normalize().toString(), method,
                body instanceof String text ? text : JSON.writeValueAsString(body))
                .header("Authorization", "Bearer " + token);
        return JSON.readTree(http.send(headers.length == 0 ? request : request.headers(headers)).join().body());
    }
}
