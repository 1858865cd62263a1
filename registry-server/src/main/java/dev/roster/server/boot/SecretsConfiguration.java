package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.config.SealedVersions;
import dev.roster.server.config.changeset.SealedDrafts;
import dev.roster.server.config.git.SealedSources;
import dev.roster.server.config.reference.OpenStores;
import dev.roster.server.config.reference.OwnSecret;
import dev.roster.server.config.reference.SealedBindings;
import dev.roster.server.config.secret.KeyRotation;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.config.secret.MarkedValues;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.job.Job;
import dev.roster.server.job.JobExecutor;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.platform.Turns;
import dev.roster.server.platform.Turns.Turn;
import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.secretstore.RemoteKeyWrapping;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Store;
import dev.roster.server.trust.KeyProblem;
import dev.roster.server.trust.KeyProviders;
import dev.roster.server.trust.MasterKeyCheck;
import dev.roster.server.trust.MasterKeys;
import dev.roster.server.trust.SealedCheckHeaders;
import dev.roster.server.trust.SharedKeyWrapping;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Secrets in configuration. An embedding program can keep master keys elsewhere with a {@link KeyWrapping} bean. */
@Configuration(proxyBeanMethods = false)
class SecretsConfiguration {

    /** Holds the wrapping in use, so that a {@link KeyWrapping} bean is always one that an embedding program added. */
    record Wrapping(SharedKeyWrapping keys, KeyProviders providers) implements AutoCloseable {
        @Override
        public void close() {
            providers.close();
        }
    }

    @Bean
    Wrapping secretsWrapping(ObjectProvider<KeyWrapping> added, RosterProperties properties, DataDirectory data,
            SecureRandom random, Peers peers, ClusterView cluster, RejectedSignIns rejections, InstantSource clock) {
        KeyProviders providers = KeyProviders.of(
                added.getIfAvailable(() -> MasterKeys.of(properties, data.path(), random)), properties.secrets(),
                System.getenv(), rejections, clock);
        SharedKeyWrapping keys = new SharedKeyWrapping(providers, peers, cluster);
        keys.open();
        return new Wrapping(keys, providers);
    }

    @Bean
    SecretVault secretVault(Store store, Wrapping wrapping, SecureRandom random, InstantSource clock,
            MeterRegistry meters, OpenStores stores) {
        return new SecretVault(store, wrapping.keys(), random, clock, meters).with(stores);
    }

    @Bean
    ConfigSecrets configSecrets(SecretVault vault) {
        return new ConfigSecrets(vault);
    }

    @Bean
    CheckHeaders checkHeaders(Store store, SecretVault vault, Wrapping wrapping) {
        return new CheckHeaders(store,
                wrapping.providers().isConfigured() ? new SealedCheckHeaders(store, vault) : null);
    }

    @Bean
    KeyRotation keyRotation(Store store, SecretVault vault, Wrapping wrapping, InstantSource clock) {
        return new KeyRotation(store, vault, wrapping.keys(),
                List.of(new SealedVersions(), new SealedDrafts(), new SealedSources(), new SealedBindings(),
                        new ReferenceValues.Records(), new SealedCheckHeaders(store, vault), new OwnSecret.Records(),
                        new MarkedValues.Records()),
                clock);
    }

    @Bean
    MasterKeyCheck masterKeyCheck(Store store, SecretVault vault, Wrapping wrapping, MeterRegistry meters) {
        for (String cause : KeyProblem.CAUSES) {
            Gauge.builder("roster.config.master.keys.failing",
                    () -> wrapping.keys().problems().stream().filter(problem -> problem.cause().equals(cause)).count())
                    .description("Master keys that stored secrets need and this member cannot use")
                    .tag("cause", cause).register(meters);
        }
        return new MasterKeyCheck(() -> vault.samples(store.view()).stream()
                .filter(sample -> !wrapping.providers().isConfirmed(sample.masterKey())).toList(), wrapping.keys());
    }

    @Bean
    @Conditional(HasKeyService.class)
    Job keyServiceJob(Store store, SecretVault vault, Wrapping wrapping, ClusterView cluster, InstantSource clock) {
        List<RemoteKeyWrapping> services = wrapping.providers().services();
        Turns turns = Turns.oneOfEachHost(JobExecutor.threadsOf("key-service"), clock);
        return Job.every("key-service", Duration.ofSeconds(5), () -> {
            turns.round(() -> services.stream().map(one -> new Turn(one, one, one::maintain)).toList());
            if (cluster.state().caughtUp()) {
                vault.unwrapAhead(store.view(), wrapping.keys().missing());
            }
        }).shutdown(Job.Shutdown.INTERRUPT);
    }

    @Bean
    Job masterKeyCheckJob(MasterKeyCheck check, ClusterView cluster) {
        return Job.every("master-key-check", Duration.ofSeconds(10), check::run)
                .onlyIf(() -> cluster.state().caughtUp())
                .shutdown(Job.Shutdown.INTERRUPT);
    }

    @Bean
    PastSecrets pastSecrets(Store store, SecretVault vault) {
        return new PastSecrets(store, vault, new SealedDrafts());
    }

    @Bean
    Job pastSecretsJob(PastSecrets past, Store store) {
        return Job.every("past-secrets", Duration.ofSeconds(1), past::round).leaderOnly()
                .onlyIf(() -> !DataVersion.NEWEST.isAfter(store.dataVersion()));
    }

    @Bean
    Job keyRotationJob(KeyRotation rotation) {
        return Job.every("key-rotation", Duration.ofSeconds(1), rotation::round).leaderOnly();
    }

    /** Matches if a master key is in Vault or AWS. */
    static final class HasKeyService implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Stream.of("roster.secrets.transit.address", "roster.secrets.aws-kms.key")
                    .anyMatch(name -> !context.getEnvironment().getProperty(name, "").isBlank());
        }
    }
}
