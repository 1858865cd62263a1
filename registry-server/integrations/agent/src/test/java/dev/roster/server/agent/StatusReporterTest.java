package dev.roster.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.cluster.AgentReport;
import dev.roster.client.RosterRejectedException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusReporterTest {
    private final List<AgentReport> sent = new ArrayList<>();
    private int cached;
    private long nanos;
    private boolean denied;
    private final StatusReporter reporter = new StatusReporter(
            stopped -> new AgentReport("web", 7400, null, cached, null, null, null, 0, stopped), this::send,
            () -> nanos);

    @Test
    void reportsAChangeAtOnceAndOtherwiseSeldom() {
        reporter.look();
        reporter.look();
        cached = 1;
        reporter.look();
        nanos += StatusReporter.REPEAT_AFTER.toNanos();
        reporter.look();
        reporter.close();
        cached = 2;
        reporter.look();

        assertThat(sent).extracting(AgentReport::cachedResponses).containsExactly(0, 1, 1, 1);
        assertThat(sent).extracting(AgentReport::stopped).containsExactly(false, false, false, true);
    }

    @Test
    void retriesSeldomAfterARejectionAndNotAtShutdown() {
        denied = true;
        reporter.look();
        cached = 1;
        reporter.look();
        nanos += StatusReporter.REPEAT_AFTER.toNanos();
        reporter.look();
        reporter.close();

        assertThat(sent).hasSize(2);
    }

    private void send(AgentReport report) {
        sent.add(report);
        if (denied) {
            throw new RosterRejectedException(new Problem(URI.create("about:blank"), "Forbidden", 403, "Forbidden",
                    "/api/v1", "forbidden", "request-1", null, List.of(), null, null, null));
        }
    }
}
