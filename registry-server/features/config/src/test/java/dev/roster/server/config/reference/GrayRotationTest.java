package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayDriver;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayRelease.Status;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.security.AuditLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrayRotationTest extends ReferenceFixture {

    private final DeliveryReports reports = new DeliveryReports(local.store, "a", local.clock, meters);
    private final GrayReleases grays = new GrayReleases(local.store, releases,
            new ChangeSetPublisher(local.store, releases, local.clock), reports, local.clock);
    private long beforeRotation;

    @BeforeEach
    void rotateDuringAGrayRelease() {
        publish(LOGIN);
        grays.start(ADMIN, ORDERS, 1L, new Publication(DocumentFormat.PROPERTIES, LOGIN + "a=1", null),
                new GrayRelease.GrayPlan(
                        List.of(new GrayStep(Set.of(), List.of(), Map.of(), 50, Duration.ofSeconds(20))), true, 0, 0,
                        0));
        beforeRotation = local.revision();
        rotate(2);
        poll();
    }

    @ParameterizedTest
    @CsvSource({"2, true", "1, true", "2, false"})
    void aRejectedRotationPausesItAndIsNamed(long applied, boolean reportsRevision) {
        reject("a", applied, reportsRevision ? beforeRotation : 0);

        GrayRelease release = drive(GrayJudge.NONE);
        assertThat(release.status()).isEqualTo(Status.PAUSED);
        assertThat(release.timeline()).hasSize(2);
        assertThat(release.timeline().getLast().detail()).contains("rotation of", "{vault}orders/db#password");
    }

    @Test
    void aClientThatHasTheRotationAndRejectsTheVersionRollsItBack() {
        reject("a", 2, beforeRotation);
        reject("b", 1, local.revision());

        assertThat(drive(GrayJudge.NONE).status()).isEqualTo(Status.ROLLED_BACK);
    }

    @Test
    void requestsThatFailOnlyWithItsVersionStillRollItBack() {
        reject("a", 2, beforeRotation);

        assertThat(drive(_ -> new GrayJudge.Ruling("Requests fail", true, false, null)).timeline().getLast())
                .extracting(GrayRelease.GrayEvent::kind, GrayRelease.GrayEvent::detail)
                .containsExactly(GrayRelease.GrayEvent.Kind.ROLLED_BACK, "Requests fail");
    }

    private void reject(String client, long applied, long revision) {
        reports.add(ADMIN, new ClientReport(HERE, new ClientName(client), "orders", true, List.of(
                new ItemReport(ORDERS.name(), 2, applied, List.of(new BindingError("", "not valid"))).at(revision))));
    }

    private GrayRelease drive(GrayJudge judge) {
        GrayDriver driver = new GrayDriver(grays, reports, judge, local.clock, new AuditLog(), Runnable::run, meters);
        driver.round();
        local.pass(Duration.ofSeconds(20));
        driver.round();
        return grays.get(ADMIN, ORDERS, 2);
    }

    @ParameterizedTest
    @CsvSource({"false, 0, PAUSED", "false, 100, PAUSED", "true, 0, PAUSED", "true, 100, ROLLED_BACK"})
    void anAcceptedRotationPausesItUnlessOtherInstancesStayHealthy(boolean otherIsHealthy, int seconds,
            Status expected) {
        local.pass(Duration.ofSeconds(seconds));
        accept("a", 2, false);
        accept("b", 1, otherIsHealthy);

        GrayRelease release = drive(GrayJudge.NONE);

        assertThat(release.status()).isEqualTo(expected);
        assertThat(release.timeline().getLast().detail())
                .contains(expected == Status.PAUSED ? "{vault}orders/db#password" : "1 of 1");
    }

    @Test
    void unhealthyInstancesRollItBackIfThereAreNoOthers() {
        accept("a", 2, false);

        assertThat(drive(GrayJudge.NONE).status()).isEqualTo(Status.ROLLED_BACK);
    }

    @Test
    void aRejectedVersionIsRolledBackWhileARotationMakesInstancesUnhealthy() {
        accept("a", 2, false);
        accept("b", 1, false);
        reject("c", 1, local.revision());

        assertThat(drive(GrayJudge.NONE).status()).isEqualTo(Status.ROLLED_BACK);
    }

    @ParameterizedTest
    @CsvSource({"orders, PAUSED", "billing, ROLLED_BACK"})
    void theRotationOfAnotherItemCountsIfTheApplicationReadsIt(String reader, Status expected) {
        remote.secrets.put("orders/mail", Map.of("password", "first"));
        publish(ADMIN, item("orders-mail"), DocumentFormat.PROPERTIES, "mail={vault}orders/mail#password");
        local.pass(Duration.ofMinutes(5));
        remote.rotate(local, vault, "orders/mail", "second");
        reports.add(ADMIN, new ClientReport(HERE, new ClientName("c"), reader, true,
                List.of(new ItemReport(item("orders-mail").name(), 1, 1, List.of()))));
        accept("a", 2, false);
        accept("b", 1, true);

        assertThat(drive(GrayJudge.NONE).status()).isEqualTo(expected);
    }

    private void accept(String client, long version, boolean healthy) {
        reports.add(ADMIN, new ClientReport(HERE, new ClientName(client), "orders", healthy,
                List.of(new ItemReport(ORDERS.name(), version, version, List.of()).at(local.revision()))));
    }
}
