package dev.roster.server.backup.schedule;

import dev.roster.server.backup.Backups;
import dev.roster.server.backup.schedule.BackupReport.Run;
import dev.roster.server.backup.schedule.StagingDirectory.Draft;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one backup of this member's store into an archive, and reports the result to log, audit log and metrics. Not
 * thread-safe.
 */
public final class BackupRunner {
    private static final Logger log = LoggerFactory.getLogger(BackupRunner.class);
    private static final Caller ITSELF = new Caller("(backups)", Role.ADMIN, Caller.Means.NONE, "(backups)", null);
    private static final int MAX_PROBLEM_CHARACTERS = 1000;

    private final Backups backups;
    private final LongSupplier stateBytes;
    private final StagingDirectory bench;
    private final AuditLog audit;
    private final BackupMetrics metrics;
    private final InstantSource clock;

    /** Creates the runner; {@code stateBytes} is the state's size in memory, an upper bound for a backup's size. */
    public BackupRunner(Backups backups, LongSupplier stateBytes, StagingDirectory bench, AuditLog audit,
            BackupMetrics metrics,
            InstantSource clock) {
        this.backups = backups;
        this.stateBytes = stateBytes;
        this.bench = bench;
        this.audit = audit;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * Runs one backup attempt; never throws.
     *
     * @param failures how many have failed in a row before
     */
    Run run(Archive archive, Retention retention, String cluster, String member, int failures, boolean requested) {
        Instant began = clock.instant();
        Archive.Added added;
        try (Draft draft = bench.draft(stateBytes.getAsLong())) {
            added = archive.add(TakenBackup.of(backups.begin(), cluster, draft.path()), retention, requested);
        } catch (IOException | RuntimeException e) {
            // Whatever the failure, it must be reported and retried.
            String why = Archive.explain(e);
            boolean foreseen = e instanceof IOException || e instanceof StoreException;
            log.atError().setCause(foreseen ? null : e).log("The backup to {} has failed: {}", archive.location(), why);
            metrics.countFailed();
            audit.record(ITSELF, "cluster.backup", Map.of("to", archive.location()), "failed");
            return new Run(member, began, clock.instant(), null, cut(why), failures + 1);
        }
        tell(archive.location(), added);
        return new Run(member, began, clock.instant(), added.backup().name().toString(),
                added.warnings().isEmpty() ? null : cut(String.join(" ", added.warnings())), 0);
    }

    private void tell(String location, Archive.Added added) {
        log.info("The backup {} is in {} and verified: {} bytes. Older ones deleted: {}", added.backup().name(),
                location,
                added.backup().bytes(), added.deleted().size());
        added.warnings().forEach(warning -> log.warn("In {}: {}", location, warning));
        metrics.countVerified();
        record("cluster.backup", location, added.backup().name(), AuditLog.DONE);
        BackupName damaged = added.damaged();
        if (damaged != null) {
            record("cluster.inspect-backup", location, damaged, "failed");
        }
        added.deleted().forEach(name -> record("cluster.delete-backup", location, name, AuditLog.DONE));
    }

    private void record(String action, String location, BackupName name, String outcome) {
        audit.record(ITSELF, action, new TreeMap<>(Map.of("backup", name.toString(), "to", location)), outcome);
    }

    private static String cut(String problem) {
        return problem.length() > MAX_PROBLEM_CHARACTERS ? problem.substring(0, MAX_PROBLEM_CHARACTERS) + "…" : problem;
    }
}
