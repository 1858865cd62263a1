package dev.roster.spring.registration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.registry.ComponentHealth;
import dev.roster.api.registry.HealthTree;
import dev.roster.api.registry.InstanceReportRequest;
import dev.roster.client.RosterRejectedException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceReporterTest {
    private final List<InstanceReportRequest> sent = new ArrayList<>();
    private InstanceReportRequest report = report("UP", null);
    private Object listing = "registration";
    private RuntimeException failure;
    private long now = -5;
    private final InstanceReporter reporter = new InstanceReporter(() -> report, () -> listing, this::receive, null,
            () -> now);

    private void receive(InstanceReportRequest request) {
        sent.add(request);
        if (failure != null) {
            throw failure;
        }
    }

    private static InstanceReportRequest report(String status, String reason) {
        return new InstanceReportRequest(
                new HealthTree(status, null, List.of(new ComponentHealth("db", status, reason, false)), 0), null, null);
    }

    private boolean sendsAfter(Duration time) {
        now += time.toNanos();
        sent.clear();
        reporter.sendIfDue();
        return sent.equals(List.of(report));
    }

    @Test
    void sendsAChangedStatusAtOnceAndAChangedReasonWithTheRepetition() {
        assertThat(sendsAfter(Duration.ZERO)).isTrue();
        assertThat(sendsAfter(Duration.ofSeconds(2))).isFalse();
        report = report("DOWN", "attempt 1");
        assertThat(sendsAfter(Duration.ZERO)).isTrue();
        report = report("DOWN", "attempt 2");
        assertThat(sendsAfter(InstanceReporter.REPEAT.minusSeconds(1))).isFalse();
        assertThat(sendsAfter(Duration.ofSeconds(1))).isTrue();
    }

    @Test
    void sendsOnlyWhileListedAndAgainAfterEachListing() {
        assertThat(sendsAfter(Duration.ZERO)).isTrue();
        listing = "unhealthy record";
        assertThat(sendsAfter(Duration.ZERO)).isTrue();
        listing = null;
        assertThat(sendsAfter(Duration.ofSeconds(2))).isFalse();
        listing = "unhealthy record";
        assertThat(sendsAfter(Duration.ZERO)).isTrue();
    }

    @Test
    void waitsAfterAFailureAndLongerAfterARejection() {
        failure = new IllegalStateException("unreachable");
        assertThat(sendsAfter(Duration.ZERO)).isTrue();
        assertThat(sendsAfter(Duration.ofSeconds(2))).isFalse();
        failure = new RosterRejectedException(new Problem(URI.create("x:y"), "t", 403, "denied", "/", "forbidden",
                null, null, List.of(), null, null, null));
        assertThat(sendsAfter(InstanceReporter.RETRY)).isTrue();
        assertThat(sendsAfter(InstanceReporter.RETRY)).isFalse();
        assertThat(sendsAfter(InstanceReporter.REPEAT)).isTrue();
    }
}
