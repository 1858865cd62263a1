package dev.roster.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whoever is to be woken by a metric relies on its name: those in documents are compared with those that the code makes. */
class DocumentedMetricsTest {
    private static final Path DOCS = Path.of("..", "docs");
    private static final Path MONITORING = Path.of("..", "helm", "roster", "monitoring");
    private static final Pattern NAMED = Pattern.compile("\\broster_[a-z_]*[a-z]\\b");
    private static final Pattern MADE = Pattern
            .compile("\\b(\\w*)\\.?\\b(?:builder|gauge)\\(\\s*\"(roster\\.[a-z.]+)\"([^;]*)");
    private static final Pattern UNIT = Pattern.compile("\\.baseUnit\\(\"([a-z]+)\"\\)");

    @Test
    void documentsNameMetricsThatThereAre() throws IOException {
        Set<String> made = made();
        assertThat(made).as("known by another way").contains("roster_cluster_leaderless_seconds",
                "roster_store_snapshot_failed_total", "roster_store_log_sync_seconds_bucket");

        for (Path document : Stream.concat(files(DOCS, ".md").stream(), files(MONITORING, "").stream()).toList()) {
            assertThat(made).as(document.toString()).containsAll(named(Files.readString(document)));
        }
    }

    @Test
    void documentsNameEveryMetric() throws IOException {
        Set<String> documented = new TreeSet<>();
        for (Path document : Stream.concat(files(DOCS, ".md").stream(), files(MONITORING, ".yaml").stream()).toList()) {
            // Some pages have the names that Micrometer has.
            named(Files.readString(document).replace('.', '_')).forEach(name -> documented.add(stem(name)));
        }

        assertThat(made()).filteredOn(name -> !documented.contains(stem(name))).isEmpty();
    }

    private static String stem(String name) {
        return name.replaceFirst("(_seconds|_bytes)?(_total|_count|_sum|_max|_bucket)?$", "");
    }

    private static Set<String> named(String text) {
        return NAMED.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> made() throws IOException {
        Set<String> made = new TreeSet<>();
        for (Path source : mainSources()) {
            MADE.matcher(Files.readString(source)).results().forEach(meter -> {
                String unit = UNIT.matcher(meter.group(3)).results().map(found -> "_" + found.group(1)).findFirst()
                        .orElse("");
                String name = meter.group(2).replace('.', '_');
                made.addAll(exported(meter.group(1), name, unit));
            });
        }
        return made;
    }

    /** Returns the sources of this module and of those below it. */
    private static List<Path> mainSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> folders = Files.list(Path.of("."))) {
            for (Path module : Stream.concat(Stream.of(Path.of(".")), folders).toList()) {
                Path java = module.resolve("src/main/java");
                if (Files.isDirectory(java)) {
                    sources.addAll(files(java, ".java"));
                }
            }
        }
        return sources;
    }

    /** Names as Prometheus gets them: <a href="https://prometheus.io/docs/practices/naming/">with unit and kind</a>. */
    private static List<String> exported(String kind, String name, String unit) {
        return switch (kind) {
            case "Counter", "FunctionCounter" -> List.of(name + unit + "_total");
            case "Timer" -> series(name + "_seconds");
            case "DistributionSummary" -> series(name + unit);
            default -> List.of(name + unit);
        };
    }

    private static List<String> series(String name) {
        return Stream.of("_count", "_sum", "_max", "_bucket").map(name::concat).toList();
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).filter(file -> file.toString().endsWith(ending)).sorted()
                    .toList();
        }
    }
}
