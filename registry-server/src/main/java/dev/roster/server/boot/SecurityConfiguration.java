package dev.roster.server.boot;

import dev.roster.server.audit.sink.AuditAppenders;
import dev.roster.server.backup.RestoreSeed;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.environment.DeletedEnvironments;
import dev.roster.server.job.Job;
import dev.roster.server.lifecycle.FirstAdminTask;
import dev.roster.server.lifecycle.StartReport;
import dev.roster.server.security.AccountAuthenticator;
import dev.roster.server.security.Accounts;
import dev.roster.server.security.Applications;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Authenticator;
import dev.roster.server.security.Blocks;
import dev.roster.server.security.CallerResolver;
import dev.roster.server.security.ConsoleSessions;
import dev.roster.server.security.Directory;
import dev.roster.server.security.DirectoryAuthenticator;
import dev.roster.server.security.EnvironmentAuthenticator;
import dev.roster.server.security.FirstAdmin;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Groups;
import dev.roster.server.security.PasswordFile;
import dev.roster.server.security.PasswordHasher;
import dev.roster.server.security.Provider;
import dev.roster.server.security.ProviderAuthenticator;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.StoreAuthenticator;
import dev.roster.server.security.StoredReauthorization;
import dev.roster.server.security.TokenExpiries;
import dev.roster.server.security.TokenUses;
import dev.roster.server.security.Tokens;
import dev.roster.server.security.TokensWithoutSecrets;
import dev.roster.server.security.UsedTokens;
import dev.roster.server.security.Users;
import dev.roster.server.security.audit.AuditQueue;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.DeploymentProperties;
import dev.roster.server.settings.LdapProperties;
import dev.roster.server.settings.OidcProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import dev.roster.server.upgrade.StartingVersion;
import dev.roster.server.web.ApiSecurity;
import dev.roster.server.web.JobTokens;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.firewall.RequestRejectedHandler;
import org.springframework.security.web.firewall.StrictHttpFirewall;

/** Connects the security feature with the store and with Spring Security. */
@Configuration(proxyBeanMethods = false)
@Import({Users.class, UsedTokens.class, TokenUses.class, Tokens.class, CallerResolver.class,
        TokensWithoutSecrets.class, Groups.class, Quotas.class,
        Grants.class, Applications.class, ConsoleSessions.class, TokenExpiries.class, Blocks.class})
class SecurityConfiguration {
    private static final String PASSWORD_FILE = "admin-password";

    @Bean
    AuditLog auditLog(AuditQueue queue, AuditAppenders outlets) {
        return new AuditLog(queue, outlets.isEmpty() ? _ -> {} : outlets);
    }

    @Bean
    PasswordHasher passwordHasher(SecureRandom random) {
        return new PasswordHasher(random, PasswordHasher.ITERATIONS);
    }

    @Bean
    Accounts accounts(Store store, ConsoleSessions sessions, OidcProperties oidc, LdapProperties ldap) {
        return new Accounts(store, sessions, List.of(oidc.name(), ldap.name()));
    }

    @Bean
    Job tokenJob(UsedTokens used) {
        return Job.every("token-expiry", Duration.ofSeconds(15), used::look);
    }

    @Bean
    Deletions deletions(RosterProperties properties, TokenUses uses, InstantSource clock) {
        return new Deletions(properties.deletion().restorableFor(), uses, clock);
    }

    @Bean
    Job tokenUseJob(TokenUses uses) {
        return Job.every("token-uses", Duration.ofSeconds(30), uses::store).atStop(uses::store);
    }

    @Bean
    Job consoleSessionUseJob(ConsoleSessions sessions) {
        return Job.every("console-session-uses", Duration.ofSeconds(5), sessions::storeUses);
    }

    @Bean
    Job consoleSessionExpiryJob(ConsoleSessions sessions) {
        return Job.every("console-session-expiry", Duration.ofSeconds(30), sessions::expire).leaderOnly();
    }

    /** Before the console, whose chain takes every other path. */
    @Bean
    @Order(10)
    SecurityFilterChain apiSecurityChain(HttpSecurity http, ApiSecurity api, Authenticator authenticator,
            DeploymentProperties deployment, Optional<FirstAdminTask> firstAdmin) {
        return api.chain(http, authenticator,
                new JobTokens(deployment.jobTokens(), () -> firstAdmin.map(FirstAdminTask::isSettled).orElse(true)));
    }

    /** Requests are observed as a whole; observing each filter costs more than some requests do. */
    @Bean
    SecurityObservationSettings securityObservations() {
        return SecurityObservationSettings.noObservations();
    }

    @Bean
    RequestRejectedHandler requestRejectedHandler(ApiSecurity api) {
        return api.rejections();
    }

    /** With security, which is the default. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = "roster.security.enabled", havingValue = "true", matchIfMissing = true)
    static class Secured {

        /** At most half of the cores hash passwords, so that other requests are still served. */
        @Bean
        Authenticator authenticator(Store store, CallerResolver callers, PasswordHasher hasher, AuditLog audit,
                SecureRandom random, InstantSource clock, FirstAdminTask firstAdmin, List<Provider> providers,
                Optional<Directory> directory, DeletedEnvironments deleted) {
            int permits = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
            Authenticator users = new StoreAuthenticator(store, callers, hasher, audit, random, clock, Thread::sleep,
                    permits, firstAdmin::isSettled);
            Authenticator own = directory
                    .<Authenticator>map(known -> new DirectoryAuthenticator(users, known, store, callers, audit, random,
                            clock, Thread::sleep, firstAdmin::isSettled))
                    .orElse(users);
            Authenticator all = providers.isEmpty()
                    ? own
                    : new ProviderAuthenticator(own, providers, store, callers, firstAdmin::isSettled);
            return new EnvironmentAuthenticator(new AccountAuthenticator(all, store, callers, clock), deleted);
        }

        @Bean
        Reauthorization reauthorization(Store store, CallerResolver callers, InstantSource clock) {
            return new StoredReauthorization(store, callers, clock);
        }

        @Bean
        FirstAdminTask firstAdminTask(Store store, PasswordHasher hasher, RosterProperties properties,
                DataDirectory data, SecureRandom random, InstantSource clock, StartReport report) {
            Path given = properties.security().adminPasswordFile();
            PasswordFile file = given == null
                    ? PasswordFile.generated(data.path().resolve(PASSWORD_FILE), random)
                    : PasswordFile.given(given, random);
            return new FirstAdminTask(new FirstAdmin(store, hasher, file, clock), report);
        }

        /** Starts before the web server, and waits for a restore, which may bring admins. */
        @Bean
        Job firstAdminJob(FirstAdminTask task, RestoreSeed seed, StartingVersion version) {
            return Job.loop("first-admin", Duration.ofMillis(500), () -> {
                if (version.reach()) {
                    task.attempt();
                }
                return false;
            }).onlyIf(() -> seed.isSettled() && !task.isSettled()).shutdown(Job.Shutdown.ABANDON);
        }
    }

    /** With security switched off. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = "roster.security.enabled", havingValue = "false")
    static class Open {

        @Bean
        Authenticator authenticator(DeletedEnvironments deleted) {
            return new EnvironmentAuthenticator(Authenticator.open(), deleted);
        }

        @Bean
        Reauthorization reauthorization() {
            return Reauthorization.open();
        }

        /**
         * Serves only requests whose host is this machine. Listening on loopback does not stop DNS rebinding, by which
         * a foreign page in a local browser could use the API.
         */
        @Bean
        HttpFirewall localNamesOnly() {
            StrictHttpFirewall firewall = new StrictHttpFirewall();
            firewall.setAllowedHostnames(ApiSecurity.localNames()::contains);
            return firewall;
        }
    }
}
