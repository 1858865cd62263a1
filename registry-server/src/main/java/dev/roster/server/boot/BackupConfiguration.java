package dev.roster.server.boot;

import dev.roster.server.backup.Backups;
import dev.roster.server.backup.Restoration;
import dev.roster.server.backup.RestoreSeed;
import dev.roster.server.backup.schedule.LocalBackups;
import dev.roster.server.backup.schedule.StagingDirectory;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.job.Job;
import dev.roster.server.restore.RestoreRules;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.Store;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import dev.roster.server.store.state.ScratchStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Backup and restore. */
@Configuration(proxyBeanMethods = false)
class BackupConfiguration {

    @Bean
    Backups backups(Store store, ClusterView cluster, InstantSource clock) {
        return new Backups(store, cluster, clock);
    }

    @Bean
    Restoration restoration(Store store, ClusterView cluster, DataDirectory data, AtomixReplicator replicator,
            InstantSource clock,
            SecretVault vault) {
        return new Restoration(store, cluster, data.scratch("received"), replicator::largestState, clock,
                new RestoreRules(store, vault));
    }

    @Bean
    LocalBackups localBackups(Backups backups, AtomixReplicator replicator, DataDirectory data) {
        LongSupplier stateBytes = replicator.stateMachine()::bytes;
        return new LocalBackups(
                backups, new StagingDirectory(data.scratch("local"),
                        ScheduledBackupConfiguration.sparedDisk(data, stateBytes), ScratchStore::restore),
                stateBytes, data.path());
    }

    @Bean
    RestoreSeed restoreSeed(DataDirectory data, Restoration restoration, ClusterView cluster) {
        return new RestoreSeed(data.path(), restoration, cluster);
    }

    /** Restores the backup that this member was given before its first start, as soon as there is a leader. */
    @Bean
    Job restoreSeedJob(RestoreSeed seed) {
        return Job.loop("restore-seed", Duration.ofMillis(500), () -> {
            if (seed.attempt() == RestoreSeed.Attempt.REFUSED) {
                // The operator must act first.
                Thread.sleep(Duration.ofSeconds(10));
            }
            return false;
        }).onlyIf(() -> !seed.isSettled()).shutdown(Job.Shutdown.ABANDON);
    }
}
