package dev.roster.spring.loadbalancer;

import dev.roster.spring.discovery.RosterDiscoveryAutoConfiguration;
import dev.roster.spring.discovery.ServiceView;
import java.net.URI;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.loadbalancer.blocking.client.BlockingLoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.ClientRequest;

/** Adds the instance's context path to calls by service name. Each kind of client has its own hook for that. */
@AutoConfiguration(after = {RosterDiscoveryAutoConfiguration.class,
        LoadBalancerAutoConfiguration.class}, before = BlockingLoadBalancerClientAutoConfiguration.class)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean({ServiceView.class, LoadBalancerClientFactory.class})
@ConditionalOnBooleanProperty(name = "roster.load-balancer.context-path.enabled", matchIfMissing = true)
public final class RosterContextPathAutoConfiguration {

    /** RestClient, RestTemplate and OpenFeign all ask this client for the URI. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    static class Blocking {

        @Bean
        @ConditionalOnMissingBean
        LoadBalancerClient rosterLoadBalancerClient(LoadBalancerClientFactory factory) {
            return new BlockingLoadBalancerClient(factory) {
                @Override
                public URI reconstructURI(ServiceInstance instance, URI original) {
                    return ContextPath.apply(instance, super.reconstructURI(instance, original));
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ClientRequest.class)
    static class Reactive {

        @Bean
        LoadBalancerClientRequestTransformer rosterContextPathTransformer() {
            return (request, instance) -> {
                URI uri = ContextPath.apply(instance, request.url());
                return uri.equals(request.url()) ? request : ClientRequest.from(request).url(uri).build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({GlobalFilter.class, ClientRequest.class})
    static class Gateway {

        @Bean
        GlobalFilter rosterContextPathFilter() {
            return new ContextPathFilter();
        }
    }
}
