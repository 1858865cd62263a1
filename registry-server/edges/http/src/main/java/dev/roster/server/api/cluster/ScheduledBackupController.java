package dev.roster.server.api.cluster;

import dev.roster.api.cluster.BackupRun;
import dev.roster.api.cluster.BackupStatus;
import dev.roster.api.cluster.StoredBackup;
import dev.roster.server.backup.schedule.BackupPlan;
import dev.roster.server.backup.schedule.BackupReport;
import dev.roster.server.backup.schedule.BackupScheduler;
import dev.roster.server.backup.schedule.KeptBackup;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.RequiresRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Reports the status of scheduled backups, and triggers one. */
@RestController
final class ScheduledBackupController {
    private static final String PATH = "/api/v1/cluster/backups";

    private final Optional<BackupScheduler> keeper;

    ScheduledBackupController(Optional<BackupScheduler> keeper) {
        this.keeper = keeper;
    }

    @GetMapping(PATH)
    @RequiresRole(Role.ADMIN)
    BackupStatus status() {
        return keeper.map(known -> status(known.plan(), known.status())).orElseGet(
                () -> new BackupStatus(null, null, null, null, false, null, null, Duration.ZERO, null, null, null, 0,
                        List.of()));
    }

    @PostMapping(PATH)
    @ResponseStatus(HttpStatus.ACCEPTED)
    @RequiresRole(Role.ADMIN)
    @Audited("cluster.request-backup")
    BackupStatus request() {
        BackupScheduler known = keeper.orElseThrow(() -> new ProblemException(ProblemReport.of(ProblemKind.CONFLICT,
                "This member has no backup destination. Set roster.backup.to, or download one from /api/v1/cluster/backup")));
        return status(known.plan(), known.request());
    }

    private static BackupStatus status(BackupPlan plan, BackupScheduler.Status status) {
        BackupReport report = status.report();
        BackupPlan.Schedule schedule = plan.schedule();
        BackupReport.Run run = report.lastRun();
        Duration age = plan.retention().age();
        return new BackupStatus(report.location(), schedule == null ? null : schedule.text(), plan.retention().count(),
                age.isZero() ? null : age, report.requested() || report.runningSince() != null, report.newest(),
                status.nextRun(), Duration.ofSeconds(status.overdue().toSeconds()),
                run == null
                        ? null
                        : new BackupRun(run.member(), run.began(), run.ended(), run.backup(), run.problem(),
                                run.failures()),
                report.stock().problem(), report.stock().member(),
                report.stock().counts().values().stream().mapToInt(Integer::intValue).sum(),
                report.stock().newest().stream().map(ScheduledBackupController::stored).toList());
    }

    private static StoredBackup stored(KeptBackup backup) {
        return new StoredBackup(backup.name().toString(), backup.name().time(), backup.name().revision(),
                backup.bytes(),
                backup.condition().label(), backup.checked());
    }
}
