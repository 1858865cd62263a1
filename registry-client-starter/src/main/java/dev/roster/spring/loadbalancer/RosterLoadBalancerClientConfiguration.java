package dev.roster.spring.loadbalancer;

import dev.roster.spring.calls.OutlierDetector;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.lane.RosterLaneProperties;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * How LoadBalancer chooses instances of one service. Created for each service in a context of its own, before
 * LoadBalancer's own defaults, which back off. Public only because code generated ahead of time, in LoadBalancer's
 * package, names it.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(RosterLoadBalancerClientConfiguration.NothingElseAskedFor.class)
public class RosterLoadBalancerClientConfiguration {

    @Bean
    @ConditionalOnMissingBean
    ServiceInstanceListSupplier rosterServiceInstanceListSupplier(ConfigurableApplicationContext context,
            InstanceChoosers choosers, ServiceView view) {
        Environment environment = context.getEnvironment();
        OutlierDetector outliers = context.getBeanProvider(OutlierDetector.class).getIfAvailable();
        RosterLaneProperties lanes = RosterLaneProperties.of(environment);
        ServiceInstanceListSupplierBuilder builder = ServiceInstanceListSupplier.builder();
        boolean reactive = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context,
                ReactiveDiscoveryClient.class).length > 0;
        return (reactive ? builder.withDiscoveryClient() : builder.withBlockingDiscoveryClient()).withCaching()
                .with((parent, all) -> {
                    LoadBalancerCacheManager caches = context.getBeanProvider(LoadBalancerCacheManager.class)
                            .getIfAvailable();
                    return new RoutedInstances(all,
                            caches == null
                                    ? null
                                    : caches.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME),
                            choosers.router(all.getServiceId(), environment, !isWeighted(environment), outliers),
                            choosers.rules(all.getServiceId()),
                            LoadBalancerEnvironmentPropertyUtils.trueOrMissingForClientOrDefault(environment,
                                    "retry.avoid-previous-instance"));
                })
                .with((parent, routed) -> lanes.enabled() ? new LaneInstances(routed, view, lanes.name()) : routed)
                .build(context);
    }

    @Bean
    @ConditionalOnMissingBean
    ReactorLoadBalancer<ServiceInstance> rosterLoadBalancer(Environment environment, LoadBalancerClientFactory factory,
            InstanceChoosers choosers) {
        String service = environment.getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME);
        return new WeightedLoadBalancer(factory.getLazyProvider(service, ServiceInstanceListSupplier.class), service,
                choosers.weights(), InstanceChoosers::random);
    }

    /** Spring's own supplier for this setting would ignore canaries. It prefers no zone, so this one does not either. */
    private static boolean isWeighted(Environment environment) {
        return LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault(environment, "configurations",
                "weighted");
    }

    /** Whether the application asks for the default or for weights, for this service or for all. */
    static final class NothingElseAskedFor implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return LoadBalancerEnvironmentPropertyUtils.equalToOrMissingForClientOrDefault(context.getEnvironment(),
                    "configurations", "default") || isWeighted(context.getEnvironment());
        }
    }
}
