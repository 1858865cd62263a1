package dev.roster.server.boot;

import dev.roster.server.backup.Backups;
import dev.roster.server.backup.Restoration;
import dev.roster.server.backup.RestoreSeed;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.config.KeptFlags;
import dev.roster.server.config.changeset.WithdrawnSchedules;
import dev.roster.server.config.gray.KeptAborts;
import dev.roster.server.config.reference.NewerValues;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.job.Job;
import dev.roster.server.registry.KeptFailures;
import dev.roster.server.registry.LiveInstances;
import dev.roster.server.rollout.canary.KeptRollbacks;
import dev.roster.server.security.KeptPeople;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.Store;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import java.time.Duration;
import java.time.InstantSource;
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
    Restoration restoration(Store store, DataDirectory data, AtomixReplicator replicator, InstantSource clock,
            SecretVault vault) {
        return new Restoration(store, data.scratch("received"), replicator::largestState, clock,
                new NewerValues(vault), new KeptPeople(), new KeptRollbacks(), new KeptFlags(clock), new KeptAborts(),
                new WithdrawnSchedules(), new KeptFailures(store), new LiveInstances(store, clock));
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
