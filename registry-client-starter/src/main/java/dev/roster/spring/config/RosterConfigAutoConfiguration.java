package dev.roster.spring.config;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.client.ApplicationThreads;
import dev.roster.spring.client.PrivateExecutor;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import dev.roster.spring.config.live.GatewayRoutes;
import dev.roster.spring.config.live.LoggingLevelRefresher;
import dev.roster.spring.config.live.NonBlockingRefreshScope;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.rebind.InitialStates;
import dev.roster.spring.config.rebind.PartialBinding;
import dev.roster.spring.config.rebind.PropertiesRebinder;
import dev.roster.spring.config.rebind.ScopedBeanCode;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration.RefreshProperties;
import org.springframework.cloud.context.properties.ConfigurationPropertiesBeans;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.util.ConditionalOnBootstrapDisabled;
import org.springframework.cloud.util.ConditionalOnBootstrapEnabled;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Live refresh of an application that imports configuration from Roster. */
@AutoConfiguration(after = RosterClientAutoConfiguration.class, before = {RefreshAutoConfiguration.class,
        ConfigurationPropertiesRebinderAutoConfiguration.class})
@ConditionalOnBean(ImportedItems.class)
@ConditionalOnBooleanProperty(name = RefreshAutoConfiguration.REFRESH_SCOPE_ENABLED, matchIfMissing = true)
@ConditionalOnBooleanProperty(name = "roster.config.refresh.enabled", matchIfMissing = true)
@EnableConfigurationProperties(RosterConfigProperties.class)
public final class RosterConfigAutoConfiguration {

    @Bean
    static InitialStates rosterInitialStates(ConfigurableApplicationContext context) {
        return new InitialStates(context);
    }

    @Bean
    static InitialStates.AfterBinding rosterBoundStates(InitialStates states) {
        return new InitialStates.AfterBinding(states);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static PartialBinding rosterPartialBinding() {
        return new PartialBinding();
    }

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    ConfigurationPropertiesRebinder configurationPropertiesRebinder(ConfigurationPropertiesBeans beans,
            InitialStates states, ConfigurableApplicationContext context) {
        return new PropertiesRebinder(beans, states, context);
    }

    @Bean
    @ConditionalOnMissingBean(RefreshScope.class)
    static RefreshScope refreshScope(ConfigurableApplicationContext context) {
        return new NonBlockingRefreshScope(context, new ScopedBeanCode(context.getBeanFactory()));
    }

    /** Only with Roster's refresher, which keeps them up to date. The application's own clock may stand still. */
    @Bean
    @ConditionalOnMissingBean(ContextRefresher.class)
    PropertyStates rosterPropertyStates(ConfigurableApplicationContext context, ImportedItems source,
            ConfigurationPropertiesRebinder rebinder, @Qualifier("rosterClock") ObjectProvider<InstantSource> clock) {
        PropertyStates states = new PropertyStates(context, rebinder, clock.getIfAvailable(InstantSource::system));
        source.findRestartsBy(
                item -> states.of(item).stream().anyMatch(one -> one.state() == PropertyState.NEEDS_RESTART));
        return states;
    }

    @Bean
    @ConditionalOnMissingBean(ContextRefresher.class)
    ConfigRefresh rosterConfigRefresh(ConfigurableApplicationContext context, RefreshScope scope, ImportedItems source,
            ConfigurationPropertiesRebinder rebinder, PropertyStates states) {
        return new ConfigRefresh(context, scope, source, rebinder, states);
    }

    @Bean
    @ConditionalOnBootstrapDisabled
    @ConditionalOnMissingBean(ContextRefresher.class)
    RosterContextRefresher rosterContextRefresher(ConfigurableApplicationContext context, RefreshScope scope,
            RefreshProperties properties, ConfigRefresh refresh) {
        return new RosterContextRefresher(context, scope, properties, refresh);
    }

    @Bean
    @ConditionalOnBootstrapEnabled
    @ConditionalOnMissingBean(ContextRefresher.class)
    RosterContextRefresher.WithBootstrap rosterLegacyContextRefresher(ConfigurableApplicationContext context,
            RefreshScope scope, RefreshProperties properties, ConfigRefresh refresh) {
        return new RosterContextRefresher.WithBootstrap(context, scope, properties, refresh);
    }

    @Bean
    LoggingLevelRefresher rosterLoggingLevelRefresher(ConfigurableApplicationContext context) {
        return new LoggingLevelRefresher(context);
    }

    @Bean(defaultCandidate = false)
    PrivateExecutor<ExecutorService> rosterRefreshExecutor(Environment environment) {
        return new PrivateExecutor<>(
                Executors.newSingleThreadExecutor(ApplicationThreads.named("roster-refresh", environment)));
    }

    @Bean
    @ConditionalOnMissingBean
    RosterConfigRefresher rosterConfigRefresher(ImportedItems source, ContextRefresher refresher,
            ConfigurableApplicationContext context,
            @Qualifier("rosterRefreshExecutor") PrivateExecutor<ExecutorService> thread) {
        return new RosterConfigRefresher(source, refresher, context, thread.executor(),
                pause -> CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, thread.executor()));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(GatewayProperties.class)
    static class Gateway {

        @Bean
        GatewayRoutes rosterGatewayRoutes(ApplicationContext context) {
            return new GatewayRoutes(context);
        }
    }
}
