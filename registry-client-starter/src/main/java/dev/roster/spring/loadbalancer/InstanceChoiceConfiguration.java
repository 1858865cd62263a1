package dev.roster.spring.loadbalancer;

import dev.roster.client.RosterClient;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.discovery.ServiceView;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that HTTP and gRPC callers share to choose instances. For the starter's own use. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({RosterDiscoveryProperties.class, RosterLoadBalancerProperties.class})
public final class InstanceChoiceConfiguration {

    @Bean
    RuleDeliveries rosterRuleDeliveries() {
        return new RuleDeliveries();
    }

    @Bean
    InstanceChoosers rosterInstanceChoosers(RosterClient client, ServiceView view, RuleDeliveries deliveries,
            RosterLoadBalancerProperties properties, RosterDiscoveryProperties discovery) {
        return new InstanceChoosers(client, view, deliveries, properties, discovery);
    }
}
