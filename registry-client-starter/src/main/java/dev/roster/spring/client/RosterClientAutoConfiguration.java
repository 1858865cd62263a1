package dev.roster.spring.client;

import dev.roster.client.RosterClient;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/**
 * Auto-configures the client. An application that imports configuration from Roster has one already, created before any
 * bean existed; an application may also define its own.
 */
@AutoConfiguration(after = SslAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "roster.client.enabled", matchIfMissing = true)
@EnableConfigurationProperties(RosterClientProperties.class)
public final class RosterClientAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(RosterConnectionDetails.class)
    PropertiesRosterConnectionDetails rosterConnectionDetails(RosterClientProperties properties) {
        return new PropertiesRosterConnectionDetails(properties);
    }

    @Bean
    @ConditionalOnMissingBean
    RosterClient rosterClient(RosterClientProperties properties, RosterConnectionDetails details,
            Environment environment,
            ObjectProvider<SslBundles> bundles, ObjectProvider<RosterClientCustomizer> customizers) {
        return RosterClientFactory.create(properties, details, ApplicationName.of(environment), null,
                bundle -> ClientTls.of(bundle, bundles.getObject()),
                customizers.orderedStream().toList());
    }

    /** Begins only now: what an early client logs before there are beans is lost. */
    @Bean
    SmartInitializingSingleton rosterTokenRenewal(ObjectProvider<RosterClient> clients, Environment environment) {
        return () -> {
            if (!ReadOnlyMode.isOn(environment)) {
                clients.forEach(RosterClient::keepToken);
            }
        };
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor rosterRelativePaths() {
        return RelativePaths::new;
    }
}
