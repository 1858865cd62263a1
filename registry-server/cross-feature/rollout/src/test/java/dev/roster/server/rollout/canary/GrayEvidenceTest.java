package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.Upstream;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.gray.GrayDriver;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayRelease.Status;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.config.gray.PlannedGrayReleases;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.rollout.analysis.GrayAnalysis;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrayEvidenceTest extends TwoMembers {
    private static final ItemKey ITEM = new ItemKey(SHOP, new ItemName("orders"));

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    private final DeliveryReports reports = new DeliveryReports(local.store, "a", local.clock, meters);
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters,
            SecretVault.closed(local.store, local.clock), Upstream.NONE, null, new PlannedGrayReleases(reports), null);
    private final GrayReleases grays = new GrayReleases(local.store, releases,
            new ChangeSetPublisher(local.store, releases, local.clock), reports, local.clock);
    private String faulty;
    private final GrayAnalysis analysis = new GrayAnalysis(local.store, a.served, _ -> Optional.ofNullable(faulty),
            queries, stalls,
            local.clock);
    private final GrayDriver driver = new GrayDriver(grays, reports, analysis, local.clock, new AuditLog(),
            Runnable::run, meters);

    @BeforeEach
    void start() {
        releases.publish(EDITOR, ITEM, new Publication(DocumentFormat.YAML, "size: 10", null),
                new Expectation.Absent());
        grays.start(EDITOR, ITEM, 1L, new Publication(DocumentFormat.YAML, "size: 0", null), new GrayRelease.GrayPlan(
                List.of(new GrayStep(Set.of(), List.of(), Map.of(), 50, Duration.ofSeconds(20))), true, 0, 0, 0));
    }

    @Test
    void failingRequestsRollItBack() {
        run(5, 25, 25);

        assertThat(release().status()).isEqualTo(Status.ROLLED_BACK);
        assertThat(release().timeline().getLast().detail())
                .isEqualTo("100 of 100 requests failed, against 0 of 100 on the other instances (service orders)");
    }

    @Test
    void aFailureAtTheEndOfTheBakeTimeHoldsIt() {
        run(19, 25, 0);
        assertThat(status().verdict()).isEqualTo("healthy");
        run(10, 25, 25);

        assertThat(release().status()).isEqualTo(Status.ROLLED_BACK);
    }

    @Test
    void withoutRequestsItIsNotJudgedAndStillFinishes() {
        run(10, 0, 0);
        assertThat(status().verdict() + ": " + status().message())
                .isEqualTo("not_judged: No client reports on this item, so the bake time alone decides");
        run(15, 0, 0);

        assertThat(release().status()).isEqualTo(Status.PROMOTED);
    }

    @Test
    void thePolicyWaitsForRequestsAndThenForAUser() {
        policy(100, false, true);
        run(90, 0, 0);
        assertThat(stalls.current()).singleElement().extracting(one -> one.analysis().waitingFor())
                .isEqualTo("requests");

        run(5, 25, 0);
        assertThat(status().waitingFor()).isEqualTo("approval");
        assertThat(release().status()).isEqualTo(Status.RUNNING);
    }

    @Test
    void aCrashLoopRollsItBack() {
        for (String process : List.of("first", "first", "second", "third")) {
            assertThat(release().status()).isEqualTo(Status.RUNNING);
            b.served.report(EDITOR, ORDERS,
                    new RequestReportRequest("one", process, null, Map.of("shop/orders", 2L), null,
                            Duration.ofSeconds(1), 0, 0, 0, 0, List.of()));
            run(9, 0, 0);
        }

        assertThat(release().timeline().getLast().detail()).startsWith("Instance one has started or recovered 3 times");
    }

    @Test
    void aQueryHoldsItWhilePrometheusIsDownOrTheProblemIsOlder() {
        query("lag > 5");
        run(30, 25, 0);
        assertThat(status().verdict() + " " + status().waitingFor()).isEqualTo("not_judged metrics");

        prometheus = (_, _) -> 1;
        run(10, 25, 0);
        assertThat(status().message()).endsWith("returns 1 series, against 1 before");

        prometheus = (_, _) -> 0;
        run(10, 25, 0);
        assertThat(release().status()).isEqualTo(Status.PROMOTED);
    }

    @ParameterizedTest
    @CsvSource({"0, PROMOTED", "25, ROLLED_BACK"})
    void theOutageOfADependencyOnlyHoldsTheReleaseOfASingleInstance(int errorsAfterwards, Status outcome) {
        run(2, 25, 0);
        faulty = "inventory";
        serveAlone(6, 0);
        serveAlone(25, 25);
        assertThat(status().verdict()).isEqualTo("suspect");

        faulty = null;
        serveAlone(15, errorsAfterwards);

        assertThat(release().status()).isEqualTo(outcome);
    }

    private void serveAlone(int seconds, int errors) {
        for (int second = 0; second < seconds; second++) {
            b.serve("1", 2, 25, errors, 1);
            run(1, 0, 0);
        }
    }

    @Test
    void aDataQueryWithoutASeriesHoldsIt() {
        new NamespaceRules(local.store).set(Callers.of(Role.ADMIN), SHOP, 0,
                new RolloutPolicy(false, 0, false, false, Duration.ofMinutes(1), List.of(), "lag > 5", "lag", 0));
        prometheus = (_, _) -> 0;
        run(40, 25, 0);
        assertThat(status().message()).endsWith("so the data is missing");

        prometheus = (query, _) -> query.equals("lag") ? 1 : 0;
        run(10, 25, 0);

        assertThat(release().status()).isEqualTo(Status.PROMOTED);
    }

    @Test
    void theRejectionOfAMereReaderDecidesNothing() {
        ClientReport rejection = new ClientReport(SHOP, new ClientName("one"), "orders", false,
                List.of(new ItemReport(ITEM.name(), 2, 1, List.of(new ClientReport.BindingError("size", "is 0")))));
        reports.add(Callers.of(Role.READER), rejection);
        run(3, 25, 0);
        assertThat(release().status()).isEqualTo(Status.RUNNING);

        reports.add(Callers.of(Role.APPLICATION), rejection);
        run(1, 25, 0);

        assertThat(release().status()).isEqualTo(Status.ROLLED_BACK);
    }

    @Test
    void theDefaultPlanWaitsIfItsInstanceHasStoppedServing() {
        publishByDefaultPlan(20);
        run(16, 25, 0);
        for (int second = 0; second < 9; second++) {
            b.serve("1", 3, 25, 0, 1);
            run(1, 25, 0);
        }
        run(30, 25, 0);

        assertThat(grays.get(EDITOR, ITEM, 3).status()).isEqualTo(Status.RUNNING);
    }

    @Test
    void theDefaultPlanAddsInstancesUntilOneServesRequests() {
        publishByDefaultPlan(5);
        for (int second = 0; second < 60; second++) {
            for (String name : List.of("standby", "spare", "working")) {
                long version = grays.getRelease(EDITOR, ITEM, new GrayClient(name, null, Map.of())).entry().version();
                reports.add(EDITOR, new ClientReport(SHOP, new ClientName(name), "orders", true,
                        List.of(new ItemReport(ITEM.name(), version, version, List.of()))));
            }
            run(1, 25, 0);
        }
        GrayRelease held = grays.get(EDITOR, ITEM, 3);
        assertThat(held.audience().clients()).containsOnly("standby", "spare");
        assertThat(held.status()).isEqualTo(Status.RUNNING);

        b.serve("1", 3, 25, 0, 1);
        run(1, 25, 0);
        assertThat(grays.get(EDITOR, ITEM, 3).timeline().getLast().detail())
                .startsWith("Requests are healthy: 0 of 25");
    }

    @Test
    void aReaderCannotReport() {
        assertThatThrownBy(() -> a.served.report(Callers.of(Role.READER), ORDERS,
                new RequestReportRequest("one", null, null,
                        null, null, Duration.ofSeconds(1), 0, 0, 0, 0, List.of(1))))
                .isInstanceOf(AccessException.class);
    }

    private void publishByDefaultPlan(int bakeSeconds) {
        grays.abort(EDITOR, ITEM, 2, 1, null);
        new NamespaceRules(local.store).set(Callers.of(Role.ADMIN), SHOP, 0, new RolloutPolicy(false, 0, false, false,
                Duration.ofMinutes(1), List.of(new RolloutPolicy.Step(10, Duration.ofSeconds(bakeSeconds))), null, null,
                0));
        releases.publish(EDITOR, ITEM, new Publication(DocumentFormat.YAML, "size: 5", null),
                new Expectation.Version(1));
    }

    private void run(int seconds, int requests, int errors) {
        for (int second = 0; second < seconds; second++) {
            local.pass(Duration.ofSeconds(1));
            a.serve("1", 1, requests, 0, 1);
            b.serve("1", 2, requests, errors, 1);
            driver.round();
        }
    }

    private GrayRelease release() {
        return grays.get(EDITOR, ITEM, 2);
    }

    private RolloutAnalysis status() {
        return analysis.of(EDITOR, grays.trial(release()));
    }
}
