package dev.roster.benchmarks.company;

import dev.roster.benchmarks.company.Shape.Axis;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The texts of a company. A tenth of an item's values depend on the environment, and each version changes two. */
record Documents(Shape shape) {
    private static final String FLAG = """
            "flag%d": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off",
              "targeting": {"if": [{"in": [{"var": "plan"}, ["beta"]]}, "on", {"fractional": [["on", 10], ["off", 90]]}]}}""";

    /** Like a pipeline's file, it has its secrets in plain text, so each version gets another ciphertext. */
    String text(String item, String environment, long version) {
        Map<String, String> properties = properties(item, environment, version);
        StringBuilder text = new StringBuilder();
        String[] previous = {};
        for (var property : properties.entrySet()) {
            if (shape.format().equals("properties")) {
                text.append(property.getKey()).append('=').append(property.getValue()).append('\n');
                continue;
            }
            String[] path = property.getKey().split("\\.", -1);
            for (int depth = Arrays.mismatch(previous, path); depth < path.length; depth++) {
                text.append("  ".repeat(depth)).append(path[depth]).append(':');
                if (depth == path.length - 1) {
                    String value = property.getValue();
                    text.append(' ').append(value.startsWith("{") ? '"' + value + '"' : value);
                }
                text.append('\n');
            }
            previous = path;
        }
        return text.toString();
    }

    List<String> ownNames(String item) {
        return properties(item, "", 0).keySet().stream().filter(name -> name.startsWith("shop.")).toList();
    }

    private Map<String, String> properties(String item, String environment, long version) {
        String own = item.equals("application") || item.startsWith("common") ? "shop." + item : "shop";
        Map<String, String> properties = new TreeMap<>(Map.of("spring.jackson.time-zone", "UTC",
                "spring.datasource.url", "jdbc:postgresql://db." + environment + ".example/" + item,
                "spring.lifecycle.timeout-per-shutdown-phase", "20s", "server.compression.enabled", "true",
                "logging.level.root", "info", own + ".release", "r" + version, own + ".workers", "" + version));
        for (int i = 0; i < shape.secrets(); i++) {
            properties.put(i == 0 ? "spring.datasource.password" : own + ".partner" + i + ".api-key",
                    "{secret}" + environment + "-" + item + "-" + i);
        }
        SplittableRandom random = new SplittableRandom(Objects.hash(shape.seed(), item));
        // The items that operations name have exactly the size of the shape.
        double factor = item.matches("app\\d+") ? random.nextDouble(0.5, 1.5) : 1;
        for (int i = 0; properties.size() < factor * shape.size(Axis.PROPERTIES); i++) {
            properties.put(own + ".group" + i / 10 + ".key-" + i % 10,
                    (i % 10 == 3 ? environment : item) + "-" + random.nextInt(100_000));
        }
        return properties;
    }

    String flags() {
        return IntStream.range(0, shape.size(Axis.PROPERTIES) * 2 / 15).mapToObj(FLAG::formatted)
                .collect(Collectors.joining(",\n", "{\"flags\": {\n", "}}\n"));
    }
}
