package dev.roster.spring.loadbalancer;

import dev.roster.client.RosterClient;
import dev.roster.routing.KnownVersions;
import dev.roster.spring.calls.OutlierDetector;
import dev.roster.spring.client.ApplicationName;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.lane.RosterLaneProperties;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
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
 * How LoadBalancer chooses instances of one service. Made for each service in a context of its own, before LoadBalancer's own
 * defaults, which back off. Public only because code generated ahead of time, in LoadBalancer's package, names it.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(RosterLoadBalancerClientConfiguration.NothingElseAskedFor.class)
public class RosterLoadBalancerClientConfiguration {
    private static final String SHARED_ZONE = "spring.cloud.loadbalancer.zone";

    @Bean
    @ConditionalOnMissingBean
    ServiceInstanceListSupplier rosterServiceInstanceListSupplier(ConfigurableApplicationContext context,
            RosterLoadBalancerProperties properties, RosterDiscoveryProperties discovery, RosterClient client,
            ServiceView view) {
        Environment environment = context.getEnvironment();
        String zone = properties.preferZone() && !isWeighted(environment)
                ? environment.getProperty(SHARED_ZONE, orEmpty(discovery.zone()))
                : "";
        OutlierDetector outliers = context.getBeanProvider(OutlierDetector.class).getIfAvailable();
        RosterLaneProperties lanes = RosterLaneProperties.of(environment);
        ServiceInstanceListSupplierBuilder builder = ServiceInstanceListSupplier.builder();
        boolean reactive = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context,
                ReactiveDiscoveryClient.class).length > 0;
        return (reactive ? builder.withDiscoveryClient() : builder.withBlockingDiscoveryClient()).withCaching()
                .with((parent, all) -> {
                    ServiceRules rules = new ServiceRules(all.getServiceId(), context.getBean(RuleDeliveries.class));
                    rules.watch(client.watch(), discovery.lookupTimeout());
                    LoadBalancerCacheManager caches = context.getBeanProvider(LoadBalancerCacheManager.class)
                            .getIfAvailable();
                    return new RoutedInstances(all,
                            caches == null
                                    ? null
                                    : caches.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME),
                            new PreferredInstances(properties.tagsOf(all.getServiceId()), zone.isBlank() ? null : zone),
                            rules,
                            () -> view.known(all.getServiceId()).map(KnownVersions::of).orElse(KnownVersions.NONE),
                            outliers == null ? UnaryOperator.identity() : outliers::notEjected,
                            LoadBalancerEnvironmentPropertyUtils.trueOrMissingForClientOrDefault(environment,
                                    "retry.avoid-previous-instance"),
                            ApplicationName.of(environment), () -> ThreadLocalRandom.current().nextDouble());
                })
                .with((parent, routed) -> lanes.enabled() ? new LaneInstances(routed, view, lanes.name()) : routed)
                .build(context);
    }

    @Bean
    @ConditionalOnMissingBean
    ReactorLoadBalancer<ServiceInstance> rosterLoadBalancer(Environment environment, LoadBalancerClientFactory factory,
            RosterLoadBalancerProperties properties) {
        String service = environment.getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME);
        return new WeightedLoadBalancer(factory.getLazyProvider(service, ServiceInstanceListSupplier.class), service,
                new InstanceWeights(properties.slowStart(), InstantSource.system()),
                () -> ThreadLocalRandom.current().nextDouble());
    }

    /** Spring's own supplier for this setting would ignore canaries. It prefers no zone, so this one does not either. */
    private static boolean isWeighted(Environment environment) {
        return LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault(environment, "configurations",
                "weighted");
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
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
