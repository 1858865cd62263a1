package dev.roster.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.api.kubernetes.ControllerStatus;
import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutCause;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutState;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ControllerReportsTest {

    private static final Caller CONTROLLER = Callers.of(Role.APPLICATION);
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final ControllerReport REPORT = new ControllerReport("pod", "1", NOON, List.of("denied"),
            List.of(new DeploymentRollout("web", "api", "orders", 7, RolloutCause.FILES, RolloutState.FAILED, NOON, 3,
                    1, 2, "late")));

    private final LocalStore local = new LocalStore();
    private final ControllerReports reports = new ControllerReports(local.store, local.clock, new Random(1));

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void writesNothingWhileTheReportStaysTheSame() {
        reports.report(CONTROLLER, SHOP, "east", REPORT);
        long revision = local.revision();

        for (int i = 0; i < 10; i++) {
            local.pass(Duration.ofSeconds(10));
            reports.markSilent();
            reports.report(CONTROLLER, SHOP, "east", REPORT);
        }

        assertThat(local.revision()).isEqualTo(revision);
        assertThat(status()).isEqualTo(new ControllerStatus("east", CONTROLLER.name(), null, REPORT));
    }

    @Test
    void makesRoomByDroppingASilentController() {
        for (int i = 0; i < ControllerReports.MAX_REPORTS; i++) {
            reports.report(CONTROLLER, new NamespaceName("preview-" + i), "east", REPORT);
        }
        assertThatThrownBy(() -> reports.report(CONTROLLER, SHOP, "east", REPORT))
                .isInstanceOf(InvalidArgumentException.class);
        local.pass(ControllerReports.SILENT_AFTER.plusSeconds(1));
        reports.markSilent();

        reports.report(CONTROLLER, SHOP, "east", REPORT);

        assertThat(status().report()).isEqualTo(REPORT);
    }

    @Test
    void keepsTheStartOfASilenceUntilTheNextReport() {
        reports.report(CONTROLLER, SHOP, "east", REPORT);
        Instant last = local.clock.instant();

        local.pass(ControllerReports.SILENT_AFTER.plusSeconds(1));
        reports.markSilent();
        local.pass(Duration.ofDays(3));
        reports.markSilent();

        assertThat(status().silentSince()).isBetween(last, last.plusSeconds(1));
        assertThat(status().report()).isEqualTo(REPORT);
        reports.report(CONTROLLER, SHOP, "east", REPORT);
        reports.markSilent();
        assertThat(status().silentSince()).isNull();
    }

    @Test
    void ignoresAFormerLeaderThatIsCutOffWhileItsSuccessorReports() {
        ControllerReport successor = new ControllerReport("other", null, null, List.of(), List.of());
        reports.report(CONTROLLER, SHOP, "east", REPORT);
        reports.report(CONTROLLER, SHOP, "east", successor);

        reports.report(CONTROLLER, SHOP, "east", REPORT);
        assertThat(status().report()).isEqualTo(successor);

        local.pass(ControllerReports.SILENT_AFTER.plusSeconds(1));
        reports.report(CONTROLLER, SHOP, "east", REPORT);
        assertThat(status().report()).isEqualTo(REPORT);
    }

    @Test
    void countsEachControllerOnceByItsCurrentReports() {
        var meters = new SimpleMeterRegistry();
        reports.bindTo(meters);
        ControllerReport healthy = new ControllerReport("pod", null, null, List.of(), List.of());
        reports.report(CONTROLLER, new NamespaceName("former"), "moved", healthy);
        reports.report(CONTROLLER, SHOP, "crashed", REPORT);
        local.pass(ControllerReports.SILENT_AFTER.plusSeconds(1));
        reports.markSilent();
        reports.report(CONTROLLER, SHOP, "moved", healthy);
        reports.report(CONTROLLER, SHOP, "east", healthy);
        reports.report(CONTROLLER, new NamespaceName("other"), "east", REPORT);
        reports.report(CONTROLLER, SHOP, "west", healthy);

        assertThat(List.of("healthy", "failing", "silent"))
                .map(state -> meters.get("roster.kubernetes.controllers").tag("state", state).gauge().value())
                .containsExactly(2.0, 1.0, 1.0);
    }

    @Test
    void limitsTheControllersOfANamespace() {
        for (int i = 0; i < ControllerReports.MAX_PER_NAMESPACE; i++) {
            reports.report(CONTROLLER, SHOP, "c" + i, REPORT);
        }

        assertThatThrownBy(() -> reports.report(CONTROLLER, SHOP, "more", REPORT)).hasMessageContaining("at most 32");
    }

    @Test
    void readsAndWritesFormat1() {
        String sample = "AQAAAAAAAAAFAYCHs5UNAAlzaG9wOnN5bmMDcG9kAQExAYCHs5UNAAEGZGVuaWVkAQN3ZWIDYXBpBm9yZGVycw4FRklMRVMGRkFJTEVEgIezlQ0ABgIEAQRsYXRl";
        StoredReport stored = new StoredReport(new LeaseId(5), NOON, "shop:sync", REPORT);

        assertThat(Base64.getEncoder().encodeToString(stored.write().toBytes())).isEqualTo(sample);
        assertThat(StoredReport.read(Value.of(Base64.getDecoder().decode(sample)))).isEqualTo(stored);
    }

    private ControllerStatus status() {
        return reports.list(CONTROLLER, SHOP).controllers().getFirst();
    }
}
