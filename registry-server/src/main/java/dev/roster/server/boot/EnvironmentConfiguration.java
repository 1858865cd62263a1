package dev.roster.server.boot;

import dev.roster.server.admission.AdmissionCheck;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.reference.SecretStores;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.transfer.ConfigImports;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.environment.DeletedEnvironments;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.job.Job;
import dev.roster.server.namespaces.EnvironmentDeletions;
import dev.roster.server.namespaces.EnvironmentUpkeep;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.namespaces.copy.EnvironmentCopies;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.store.Store;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The life of environments. */
@Configuration(proxyBeanMethods = false)
class EnvironmentConfiguration {
    @Bean
    DeletedEnvironments deletedEnvironments(Store store) {
        return new DeletedEnvironments(store);
    }

    /** The anonymous callers of other protocols come from no authenticator. */
    @Bean
    AdmissionCheck deletedEnvironmentCheck(DeletedEnvironments deleted) {
        return call -> {
            if (call.namespace() != null && (call.caller() == null || call.caller().deleted() == null)
                    && NamespaceName.isValid(call.namespace())) {
                deleted.requireNotDeleted(new NamespaceName(call.namespace()));
            }
        };
    }

    @Bean
    EnvironmentDeletions environmentDeletions(Store store, Deletions rule, ConfigReleases releases,
            InstantSource clock) {
        return new EnvironmentDeletions(store, rule, releases, clock);
    }

    @Bean
    Environments environments(Store store, Namespaces namespaces, EnvironmentDeletions deletions, InstantSource clock) {
        return new Environments(store, namespaces, deletions, clock);
    }

    @Bean
    EnvironmentCopies environmentCopies(Store store, Environments environments, ConfigImports imports,
            SecretVault vault,
            SecretStores stores, GitSources git, ServiceDefinitions services, SecureRandom random,
            InstantSource clock) {
        return new EnvironmentCopies(store, environments, imports, vault, stores, git, services, random, clock);
    }

    @Bean
    EnvironmentUpkeep environmentUpkeep(Store store, EnvironmentDeletions deletions, DeletedEnvironments deleted,
            List<NamespaceMemory> memories, InstantSource clock) {
        return new EnvironmentUpkeep(store, deletions, deleted, memories, clock);
    }

    @Bean
    Job environmentsJob(EnvironmentUpkeep upkeep) {
        return Job.every("environments", Duration.ofSeconds(1), upkeep::round).leaderOnly()
                .shutdown(Job.Shutdown.ABANDON);
    }

    @Bean
    Job environmentDeletionsJob(EnvironmentUpkeep upkeep) {
        return Job.every("environment-deletions", Duration.ofMillis(500), upkeep::follow);
    }
}
