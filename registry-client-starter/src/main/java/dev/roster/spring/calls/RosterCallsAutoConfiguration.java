package dev.roster.spring.calls;

import dev.roster.spring.discovery.RosterDiscoveryAutoConfiguration;
import dev.roster.spring.discovery.ServiceView;
import feign.Capability;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.reactive.function.client.ClientRequest;

/** Call reports and outlier ejection for the HTTP clients of Spring Cloud LoadBalancer. */
@AutoConfiguration(after = RosterDiscoveryAutoConfiguration.class)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean(ServiceView.class)
@Import(CallStatisticsConfiguration.class)
@LoadBalancerClients(defaultConfiguration = RosterCallsClientConfiguration.class)
@Lazy
public final class RosterCallsAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ClientHttpResponse.class)
    static class Blocking {
        @Bean
        static BlockingCalls rosterBlockingCalls(ObjectProvider<LoadBalancerClient> loadBalancer) {
            return new BlockingCalls(loadBalancer);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Capability.class)
    static class Feign {
        @Bean
        FeignCalls rosterFeignCalls() {
            return new FeignCalls();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ClientRequest.class)
    static class Reactive {
        @Bean
        static WebClientCalls rosterWebClientCalls() {
            return new WebClientCalls();
        }
    }
}
