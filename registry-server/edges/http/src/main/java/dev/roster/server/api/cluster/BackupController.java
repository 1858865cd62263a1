package dev.roster.server.api.cluster;

import dev.roster.api.cluster.BackupContents;
import dev.roster.api.cluster.Inventory;
import dev.roster.api.cluster.RestoreResult;
import dev.roster.server.backup.BackupFile.UnusableBackupException;
import dev.roster.server.backup.Backups;
import dev.roster.server.backup.KeyCounts;
import dev.roster.server.backup.Restoration;
import dev.roster.server.backup.Restoration.RestoreOutcome;
import dev.roster.server.backup.schedule.LocalBackups;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Downloads, inspects and restores backups of the entire state. */
@RestController
final class BackupController {

    /** The confirmation that a caller must send, to prevent an accidental restore. */
    private static final String CONFIRMATION = "replace-everything";

    private final Backups backups;
    private final Restoration restoration;
    private final LocalBackups local;

    BackupController(Backups backups, Restoration restoration, LocalBackups local) {
        this.local = local;
        this.backups = backups;
        this.restoration = restoration;
    }

    @GetMapping("/api/v1/cluster/backup")
    @RequiresRole(Role.ADMIN)
    @Audited("cluster.backup")
    void backup(HttpServletResponse response) {
        Backups.Backup backup = backups.begin();
        RevisionHeader.set(response, backup.revision());
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setHeader("Content-Disposition",
                "attachment; filename=\"roster-" + backup.revision() + ".backup\"");
        try {
            backup.writeTo(response.getOutputStream());
        } catch (IOException e) {
            // The client is gone. Fail anyway, or the audit log would record a backup that was never received.
            throw new ProblemException(
                    ProblemReport.of(ProblemKind.OUTCOME_UNKNOWN, "The caller did not download the whole backup"));
        }
    }

    /** Restores outside the audit context: the audit entry must be written afterwards, or it would report a restore that may still fail. */
    private Optional<RestoreOutcome> received(InputStream backup, Restoration.Options options) throws IOException {
        try {
            return AuditContext.outside(() -> {
                try {
                    return restoration.receive(backup, options, local::saveReplaced);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @PostMapping(path = "/api/v1/cluster/restore", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @RequiresRole(Role.ADMIN)
    @Audited("cluster.restore")
    RestoreResult restore(@RequestParam(name = "confirm", required = false) @Nullable String confirm,
            @RequestParam(defaultValue = "present") String access,
            @RequestParam(defaultValue = "false") boolean withoutMasterKey, HttpServletRequest request,
            HttpServletResponse response) throws IOException {
        if (!CONFIRMATION.equals(confirm)) {
            throw new ProblemException(
                    ProblemReport.invalidArgument("confirm", confirm == null ? "absent" : confirm, CONFIRMATION));
        }
        if (!Set.of("present", "backup").contains(access)) {
            throw ProblemException.invalidArgument("access", access, "present or backup");
        }
        AuditContext.addToTarget("access", access);
        try {
            RestoreOutcome outcome = received(request.getInputStream(),
                    new Restoration.Options(access.equals("backup"), withoutMasterKey))
                    .orElseThrow(BackupController::busy);
            RevisionHeader.set(response, outcome.revision());
            return new RestoreResult(outcome.origin(), outcome.backupRevision(), outcome.backupTime(),
                    outcome.revision(), outcome.own(), outcome.saved().toAbsolutePath().toString());
        } catch (UnusableBackupException e) {
            throw unusable(e);
        }
    }

    @PostMapping(path = "/api/v1/cluster/backup/inspection", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @RequiresRole(Role.ADMIN)
    @Audited("cluster.inspect-backup")
    BackupContents inspect(Caller caller, HttpServletRequest request) throws IOException {
        try {
            Restoration.Inspection found = restoration.inspect(request.getInputStream(), caller.name())
                    .orElseThrow(BackupController::busy);
            return new BackupContents(found.origin(), found.revision(), found.time(), inventory(found.inBackup()),
                    inventory(found.inCluster()), found.inBackup().hasUser(), found.own(), found.missingMasterKeys());
        } catch (UnusableBackupException e) {
            throw unusable(e);
        }
    }

    private static Inventory inventory(KeyCounts census) {
        return new Inventory(census.services(), census.instances(), census.items(), census.users(), census.keys());
    }

    private static ProblemException busy() {
        return new ProblemException(ProblemReport.of(ProblemKind.CONFLICT,
                "Another restore or inspection is in progress on this member, or change sets, flags or rollouts keep changing. Nothing was restored"));
    }

    private static ProblemException unusable(UnusableBackupException e) {
        return new ProblemException(ProblemReport.of(ProblemKind.INVALID_DOCUMENT, e.getMessage() + " " + e.action()));
    }
}
