package dev.roster.system.docs;

import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A meter, read from the statement that builds it. A running server would not do: many meters exist only with a feature
 * switched on, or after an event.
 *
 * @param name as Prometheus gets it, with unit
 */
record Metric(String name, String type, List<String> labels, String description) {
    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final Pattern STATEMENT = Pattern.compile("(\\w++)\\s*\\.(?:builder|gauge|counter|timer|summary)"
            + "\\(\\s*\"(roster\\.[^\"]+)\"((?:[^;\"]++|" + STRING + ")*+)");
    private static final Pattern DESCRIPTION = Pattern.compile("\\.description\\(((?:[\\s+]|" + STRING + ")+)\\)");
    private static final Pattern UNIT = Pattern.compile("\\.baseUnit\\(\"([a-z]+)\"\\)");
    private static final Pattern TAGS = Pattern
            .compile("(?:\\.tags?|\\.withTags?|Tags\\.of)\\(((?:[^()]++|\\((?:[^()]++|\\([^()]*\\))*+\\))*+)\\)");
    private static final Pattern TAGGED_ELSEWHERE = Pattern.compile("^MultiGauge|\\.withRegistry\\(|\\.tags\\(\\w+\\)");
    private static final Pattern KEY_AND_VALUE = Pattern.compile("\"([a-z._]+)\",[^,]+");

    /** Returns the meters of the modules whose folder matches, by name. */
    static List<Metric> in(String modules) {
        return ProjectFiles.matching(modules + "/src/main/.*\\.java").stream().map(ProjectFiles::read)
                .filter(source -> source.contains("io.micrometer")).flatMap(Metric::parse).distinct()
                .sorted(Comparator.comparing(Metric::name)).toList();
    }

    static Stream<Metric> parse(String source) {
        return STATEMENT.matcher(source).results().map(statement -> of(statement, source));
    }

    private static Metric of(MatchResult statement, String source) {
        String calls = statement.group(3);
        String name = statement.group(2).replaceAll("[.-]", "_")
                + groups(UNIT, calls).map("_"::concat).findFirst().orElse("");
        String description = groups(DESCRIPTION, calls).findFirst()
                .orElseThrow(() -> new AssertionError(name + " needs a builder with a literal description")).strip()
                .replaceAll("\"\\s*\\+\\s*\"|^\"|\"$", "");
        List<String> labels = groups(TAGS, TAGGED_ELSEWHERE.matcher(statement.group()).find() ? source : calls)
                .flatMap(arguments -> groups(KEY_AND_VALUE, arguments)).map(key -> key.replace('.', '_')).distinct()
                .toList();
        return switch (statement.group(1)) {
            case "Counter", "FunctionCounter" -> new Metric(name + "_total", "counter", labels, description);
            case "Timer" -> new Metric(name + "_seconds", "timer", labels, description);
            case "DistributionSummary" -> new Metric(name, "summary", labels, description);
            case "Gauge", "MultiGauge" -> new Metric(name, "gauge", labels, description);
            default -> throw new AssertionError(name + " has the unknown type " + statement.group(1));
        };
    }

    private static Stream<String> groups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }

    /** Returns the names that a query can use. */
    Stream<String> series() {
        return type.equals("timer") || type.equals("summary")
                ? Stream.of("_count", "_sum", "_max", "_bucket").map(name::concat)
                : Stream.of(name);
    }

    static String table(List<Metric> metrics) {
        return Markdown.table(metrics.stream().map(Metric::row).toList(), "Metric", "Type", "Labels", "Meaning");
    }

    private String row() {
        return Markdown.row(Markdown.code(name), type,
                labels.stream().map(Markdown::code).collect(Collectors.joining(", ")), description);
    }
}
