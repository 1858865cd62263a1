package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A misspelled metric makes an alert that never fires. */
class DocumentedMetricsTest {
    private static final Pattern NAME = Pattern.compile("\\broster_[a-z_]*[a-z]\\b");

    @Test
    void pagesAlertsAndDashboardNameOnlyMetricsThatExist() {
        Set<String> series = Metric.in(".*").stream().flatMap(Metric::series).collect(Collectors.toSet());
        assertThat(series).contains("roster_cluster_leaderless_seconds", "roster_store_snapshot_failed_total",
                "roster_store_log_sync_seconds_bucket");

        assertThat(ProjectFiles.matching("docs/(?!reference/metrics).*\\.md|helm/roster/monitoring/.*").stream()
                .flatMap(file -> NAME.matcher(ProjectFiles.read(file)).results().map(MatchResult::group)
                        .filter(name -> !series.contains(name)).map(name -> ProjectFiles.name(file) + ": " + name)))
                .isEmpty();
    }

    @Test
    void readsUnitLabelsAndDescriptionOfABuilder() {
        assertThat(Metric.parse("""
                Counter.builder("roster.dns.sent").baseUnit("bytes").description("Sent; not" + " (yet) received")
                        .tags("transport", udp ? "udp" : "tcp", "sent.to", peer.name()).register(meters);
                """)).containsExactly(new Metric("roster_dns_sent_bytes_total", "counter",
                List.of("transport", "sent_to"), "Sent; not (yet) received"));
    }
}
