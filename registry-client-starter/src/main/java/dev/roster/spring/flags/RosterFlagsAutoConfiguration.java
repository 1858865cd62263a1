package dev.roster.spring.flags;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.roster.client.RosterClient;
import dev.roster.client.flags.FlagSet;
import dev.roster.spring.client.ApplicationName;
import dev.roster.spring.client.ApplicationThreads;
import dev.roster.spring.client.ReadOnlyMode;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Roster's OpenFeature provider and a {@link Client} for it, unless the application has a provider bean of its own. With
 * Roster disabled, the provider reads properties instead.
 */
@AutoConfiguration(after = RosterClientAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // After libraries, so that their provider and client stay.
@ConditionalOnClass(OpenFeatureAPI.class)
@ConditionalOnMissingBean(FeatureProvider.class)
@ConditionalOnBooleanProperty(name = "roster.flags.enabled", matchIfMissing = true)
@EnableConfigurationProperties(RosterFlagsProperties.class)
public final class RosterFlagsAutoConfiguration {

    @Bean
    @ConditionalOnBean(RosterClient.class)
    RosterFeatureProvider rosterFeatureProvider(RosterClient client, RosterFlagsProperties properties,
            Environment environment) {
        List<String> sets = properties.sets().isEmpty()
                ? Stream.of(FlagSet.SHARED, ApplicationName.of(environment)).filter(FlagSet::isName).toList()
                : properties.sets();
        return new RosterFeatureProvider(client, sets, properties.timeout(), InstantSource.system(),
                ApplicationThreads.named("roster-flags", environment), !ReadOnlyMode.isOn(environment));
    }

    @Bean
    @ConditionalOnMissingBean(RosterClient.class)
    PropertyFlagProvider rosterPropertyFlagProvider(Environment environment) {
        return new PropertyFlagProvider(environment);
    }

    @Bean
    @Lazy(false)
    ProviderRegistration rosterFeatureProviderRegistration(FeatureProvider provider,
            ObjectProvider<OpenFeatureAPI> api) {
        return new ProviderRegistration(api.getIfUnique(OpenFeatureAPI::getInstance), provider);
    }

    @Bean
    @ConditionalOnMissingBean
    Client rosterFeatureClient(ProviderRegistration registration) {
        return registration.client();
    }
}
