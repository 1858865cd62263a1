package dev.roster.server.boot;

import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.Upstream;
import dev.roster.server.config.git.CheckoutChecks;
import dev.roster.server.config.git.CommitOutcomes;
import dev.roster.server.config.git.GitAccess;
import dev.roster.server.config.git.GitEdits;
import dev.roster.server.config.git.GitFetcher;
import dev.roster.server.config.git.GitMetrics;
import dev.roster.server.config.git.GitPoller;
import dev.roster.server.config.git.GitProposals;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.git.GitWebhooks;
import dev.roster.server.config.git.Repositories;
import dev.roster.server.config.git.RevisionCache;
import dev.roster.server.config.git.jgit.Clones;
import dev.roster.server.config.git.jgit.RemoteRules;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.job.Job;
import dev.roster.server.job.JobExecutor;
import dev.roster.server.registry.check.AddressPolicy;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.AuditStamp;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.GitProperties;
import dev.roster.server.store.Store;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Namespaces that follow a Git repository. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(GitProperties.class)
@Import({GitMetrics.class, GitSources.class, GitWebhooks.class, RevisionCache.class, CommitOutcomes.class,
        GitProposals.class, CheckoutChecks.class})
class GitConfiguration {
    /** Less than the console's request timeout. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    @Bean
    Repositories gitRepositories(GitProperties properties, DataDirectory data, SslBundles bundles) {
        String bundle = properties.sslBundle();
        Supplier<List<TrustManager>> trust = () -> bundle == null
                ? List.of()
                : List.of(bundles.getBundle(bundle).getManagers().getTrustManagers());
        // A missing bundle fails the start, not the first fetch.
        var _ = trust.get();
        RemoteRules rules = new RemoteRules(properties.allowedUrls(),
                new AddressPolicy(List.of(), properties.allowedAddresses())::permits,
                trust, properties.timeout(), properties.maxSize().toBytes());
        return new Clones(() -> data.scratch("git"), rules, Thread.ofVirtual().name("git-remote").factory());
    }

    @Bean
    GitAccess gitAccess(Repositories repositories, SecretVault vault) {
        return new GitAccess(repositories, vault, PATIENCE);
    }

    @Bean
    Upstream gitEdits(Store store, GitAccess access, GitMetrics metrics) {
        return new GitEdits(store, access, metrics);
    }

    @Bean
    GitFetcher gitFetcher(Store store, GitAccess access, ConfigReleases releases, AuditLog audit, AuditStamp stamp,
            SecureRandom random,
            InstantSource clock, GitMetrics metrics) {
        return new GitFetcher(store, access, releases, audit, stamp, random::nextLong, clock, metrics);
    }

    @Bean
    Job gitJob(Store store, GitAccess access, GitFetcher fetcher, InstantSource clock,
            GitMetrics metrics) {
        GitPoller poller = new GitPoller(store, access, fetcher,
                JobExecutor.threadsOf("git-poller"), clock, metrics);
        return Job.every("git-poller", Duration.ofMillis(500), poller::round).leaderOnly().whenSkipped(poller::observe);
    }
}
