package dev.roster.server.boot;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.backup.Backups;
import dev.roster.server.backup.schedule.Archive;
import dev.roster.server.backup.schedule.BackupMetrics;
import dev.roster.server.backup.schedule.BackupRunner;
import dev.roster.server.backup.schedule.BackupScheduler;
import dev.roster.server.backup.schedule.Disk;
import dev.roster.server.backup.schedule.FolderStorage;
import dev.roster.server.backup.schedule.StagingDirectory;
import dev.roster.server.backup.schedule.Storage;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.job.Job;
import dev.roster.server.security.AuditLog;
import dev.roster.server.settings.BackupPlace;
import dev.roster.server.settings.BackupProperties;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.state.Replicator;
import dev.roster.server.store.state.ScratchStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Scheduled backups. Without a destination only their metrics exist. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(BackupProperties.class)
class ScheduledBackupConfiguration {

    /** Disk space kept free besides room for a snapshot: twice what a member needs to accept new data. */
    private static final long RESERVE_BYTES = 256L << 20;

    @Bean
    BackupMetrics backupMetrics(MeterRegistry meters) {
        return new BackupMetrics(meters);
    }

    @Bean
    @Conditional(HasPlace.class)
    BackupScheduler backupKeeper(BackupProperties properties, DataDirectory data, Backups backups,
            Replicator replicator,
            ClusterView cluster, Peers peers, AuditLog audit, BackupMetrics metrics, InstantSource clock) {
        LongSupplier stateBytes = replicator.stateMachine()::bytes;
        Disk disk = sparedDisk(data, stateBytes);
        Path scratch = data.scratch("backups");
        StagingDirectory bench = new StagingDirectory(scratch, disk, ScratchStore::restore);
        Storage storage = storage(properties, disk, clock);
        if (storage instanceof FolderStorage
                && Path.of(storage.location()).startsWith(Objects.requireNonNull(scratch.getParent()))) {
            throw new StartRefusedException(
                    "roster.backup.to is " + storage.location() + ", which every start empties.",
                    "Name another folder, best on another disk.");
        }
        BackupScheduler keeper = new BackupScheduler(properties.plan(), new Archive(storage, bench),
                new BackupRunner(backups, stateBytes, bench, audit, metrics, clock), cluster, peers, clock);
        keeper.open();
        metrics.watch(keeper);
        return keeper;
    }

    static Disk sparedDisk(DataDirectory data, LongSupplier stateBytes) {
        return Disk.sparing(data.path(), () -> RESERVE_BYTES + stateBytes.getAsLong());
    }

    private static Storage storage(BackupProperties properties, Disk disk, InstantSource clock) {
        try {
            return new BackupPlace(properties.s3(), System.getenv(),
                    name -> name.equals("to") ? "roster.backup.to" : "roster.backup.s3." + name)
                    .open(Objects.requireNonNull(properties.to()), disk, clock);
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException(Archive.explain(e), "Correct that; docs/operating/backup.md has examples.");
        }
    }

    /** A shutdown does not wait for the backup storage. */
    @Bean
    @Conditional(HasPlace.class)
    Job backupJob(BackupScheduler keeper, CatchUp catchUp) {
        return Job.every("backups", Duration.ofSeconds(1), keeper::round).onlyIf(catchUp::isReached)
                .shutdown(Job.Shutdown.ABANDON);
    }

    /** Matches if {@code roster.backup.to} is set. */
    static final class HasPlace implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !context.getEnvironment().getProperty("roster.backup.to", "").isBlank();
        }
    }
}
