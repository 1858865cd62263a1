package dev.roster.server.boot;

import dev.roster.server.backup.schedule.LocalBackups;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.lifecycle.HaltOnFatal;
import dev.roster.server.security.AuditLog;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Store;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import dev.roster.server.upgrade.MigrationRunner;
import dev.roster.server.upgrade.StartingVersion;
import dev.roster.server.upgrade.UpgradeBackup;
import dev.roster.server.upgrade.UpgradeFinalizer;
import java.time.Duration;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Raising the data version, and migrating the data. */
@Configuration(proxyBeanMethods = false)
class UpgradeConfiguration {
    @Bean
    UpgradeBackup upgradeBackup(LocalBackups backups) {
        return new UpgradeBackup(backups);
    }

    @Bean
    StartingVersion startingVersion(Store store, UpgradeBackup backup) {
        return new StartingVersion(store, backup, message -> new HaltOnFatal().halt(message));
    }

    @Bean
    Job startingVersionJob(StartingVersion version) {
        return Job.loop("starting-data-version", Duration.ofMillis(500), () -> {
            version.reach();
            return false;
        }).onlyIf(() -> !version.isReached()).shutdown(Job.Shutdown.ABANDON);
    }

    @Bean
    UpgradeFinalizer upgradeFinalizer(Store store, ClusterView cluster, UpgradeBackup backup,
            AtomixReplicator replicator, AuditLog audit, RosterProperties properties, InstantSource clock) {
        return new UpgradeFinalizer(store, cluster, backup, audit, properties.cluster().finalizeAfter(),
                replicator::isRollingBack, clock);
    }

    @Bean
    Job finalizeUpgradeJob(UpgradeFinalizer finalizer, Store store) {
        return Job.every("finalize-upgrade", Duration.ofSeconds(1), finalizer::round)
                .onlyIf(() -> DataVersion.NEWEST.isAfter(store.dataVersion())).shutdown(Job.Shutdown.ABANDON);
    }

    @Bean
    Job migrationsJob(Store store) {
        return Job.every("migrations", Duration.ofSeconds(1), new MigrationRunner(store)).leaderOnly()
                .shutdown(Job.Shutdown.ABANDON);
    }
}
