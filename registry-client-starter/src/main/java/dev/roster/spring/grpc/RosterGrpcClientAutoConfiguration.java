package dev.roster.spring.grpc;

import dev.roster.client.RosterClient;
import dev.roster.spring.calls.CallStatisticsConfiguration;
import dev.roster.spring.discovery.RosterDiscoveryAutoConfiguration;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.loadbalancer.InstanceChoiceConfiguration;
import io.grpc.ManagedChannelBuilder;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Lets Spring gRPC's channels resolve {@code roster:///service}. With discovery disabled, as in many tests, such a channel
 * can still be created, and its calls fail.
 */
// Before Spring gRPC 1.1, a customizer bean sets the policy of every channel, and the last one wins.
@AutoConfiguration(after = RosterDiscoveryAutoConfiguration.class, afterName = "org.springframework.boot.grpc.client.autoconfigure.GrpcClientAutoConfiguration")
@ConditionalOnClass(name = {"org.springframework.grpc.client.GrpcChannelBuilderCustomizer",
        "io.grpc.NameResolver$Args$Key"})
public final class RosterGrpcClientAutoConfiguration {

    @Bean
    <T extends ManagedChannelBuilder<T>> ChannelSetup<T> rosterGrpcChannelSetup(ApplicationContext context) {
        return new ChannelSetup<>(context);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(ServiceView.class)
    static class Discovery {
        @Bean
        ResolverUpdates rosterGrpcResolverUpdates(RosterClient client) {
            return new ResolverUpdates(() -> client.watch().holdAcknowledgements());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(ServiceView.class)
    @ConditionalOnBooleanProperty(name = "roster.load-balancer.enabled", matchIfMissing = true)
    @Import({InstanceChoiceConfiguration.class, CallStatisticsConfiguration.class})
    static class Choice {}
}
