package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus judges a gray release. A recording rule stands in for the metric of a worker. */
@Tag("long")
class RolloutQueryIT {
    private static final String ITEM = Calls.DEFAULT + "/configs/worker";

    @Test
    void aSeriesRollsItBack(@TempDir Path directory) throws IOException {
        try (Prometheus prometheus = new Prometheus(directory, "unused", List.of());
                RosterProcess server = RosterProcess.builder()
                        .property("roster.rollout.prometheus.url", prometheus.address().toString())
                        .property("roster.rollout.prometheus.scrape-interval", "1s").build().start()
                        .awaitReady();
                Calls admin = new Calls(server.issueToken(Role.ADMIN))) {
            URI at = server.address();
            admin.publish(at, "worker", "fast");
            assertThat(admin.expect(400, at, "PUT", Calls.DEFAULT + "/rollout-policy", "{\"query\": \"lag >\"}")
                    .toString())
                    .contains("parse error");
            admin.expect(200, at, "PUT", Calls.DEFAULT + "/rollout-policy",
                    """
                    {"defaultSteps": [{"percentage": 50}], "query": "lag{application=~'$service'} > 100 # messages"}""");
            admin.expect(200, at, "PUT", ITEM, "{\"format\": \"text\", \"content\": \"slow\"}", "If-Match", "*");
            Callable<String> status = () -> admin.expect(200, at, "GET", ITEM + "/gray-releases/2", "").toString();
            await().atMost(Prometheus.PATIENCE).until(status, text -> text.contains("returns no series"));

            prometheus.evaluate(
                    "groups: [{name: w, rules: [{record: lag, expr: vector(500), labels: {application: worker}}]}]");

            assertThat(await().atMost(Prometheus.PATIENCE).until(status, text -> text.contains("rolled_back")))
                    .contains("returns 1 series, against 0 before");
        }
    }
}
