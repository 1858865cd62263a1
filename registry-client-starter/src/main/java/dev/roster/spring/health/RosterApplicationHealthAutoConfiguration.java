package dev.roster.spring.health;

import dev.roster.client.RosterClient;
import dev.roster.spring.client.ApplicationThreads;
import dev.roster.spring.client.PrivateExecutor;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.health.registry.ReactiveHealthContributorRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Provides the application's Actuator health to its registration and its reports. */
@AutoConfiguration(after = RosterClientAutoConfiguration.class, afterName = "org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration")
@ConditionalOnClass(HealthEndpoint.class)
@ConditionalOnBean(RosterClient.class)
@EnableConfigurationProperties(RosterDiscoveryProperties.class)
public final class RosterApplicationHealthAutoConfiguration {

    // Nested: Spring reads the methods of this class, and the types in them, even where there is no Actuator.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean({HealthEndpoint.class, HealthEndpointGroups.class})
    static class WithActuator {

        @Bean
        PrivateExecutor<ExecutorService> rosterHealthIndicatorExecutor(Environment environment) {
            return new PrivateExecutor<>(
                    Executors.newCachedThreadPool(ApplicationThreads.named("roster-health-indicator", environment)));
        }

        @Bean
        @ConditionalOnMissingBean
        ApplicationHealth rosterApplicationHealth(HealthEndpoint endpoint, HealthEndpointGroups groups,
                HealthContributorRegistry blocking, ObjectProvider<ReactiveHealthContributorRegistry> reactive,
                RosterDiscoveryProperties properties,
                @Qualifier("rosterHealthIndicatorExecutor") PrivateExecutor<ExecutorService> threads) {
            String group = properties.health().group();
            HealthEndpointGroup counted = group == null ? groups.getPrimary() : groups.get(group);
            if (counted == null) {
                throw new InvalidConfigurationPropertyValueException("roster.discovery.health.group", group,
                        "There is no such health group; there are " + groups.getNames() + ".");
            }
            List<ReactiveHealthContributorRegistry> others = reactive.stream().toList();
            Supplier<Stream<String>> indicators = () -> Stream.concat(
                    blocking.stream().map(healthContributor -> healthContributor.name()),
                    others.stream().flatMap(all -> all.stream().map(healthContributor -> healthContributor.name())));
            return new ActuatorHealth(endpoint, indicators, counted.getStatusAggregator(), properties.health(),
                    new TimedCalls(threads.executor(), System::nanoTime));
        }
    }
}
