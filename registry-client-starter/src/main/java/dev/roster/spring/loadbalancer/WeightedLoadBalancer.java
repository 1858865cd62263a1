package dev.roster.spring.loadbalancer;

import dev.roster.spring.lane.Lane;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;

/** Spring Cloud LoadBalancer's way to the {@link WeightedChoice} among the instances of a service. Thread-safe. */
final class WeightedLoadBalancer implements ReactorServiceInstanceLoadBalancer {
    private static final Logger LOG = LoggerFactory.getLogger(WeightedLoadBalancer.class);

    private final SingletonSupplier<ServiceInstanceListSupplier> instances;
    private final String service;
    private final WeightedChoice choice;

    /**
     * Makes a load balancer.
     *
     * @param random numbers from 0, inclusive, to 1, exclusive; asked by several threads
     */
    WeightedLoadBalancer(ObjectProvider<ServiceInstanceListSupplier> suppliers, String service, InstanceWeights weights,
            DoubleSupplier random) {
        this.instances = SingletonSupplier.of(() -> suppliers.getIfAvailable(NoopServiceInstanceListSupplier::new));
        this.service = service;
        this.choice = new WeightedChoice(weights, random);
    }

    @Override
    public Mono<Response<ServiceInstance>> choose(@SuppressWarnings("rawtypes") Request request) {
        ServiceInstanceListSupplier supplier = instances.obtain();
        ServiceInstanceListSupplier baseline = supplier instanceof LaneInstances lanes && lanes.isBaselineThread()
                ? lanes.getDelegate()
                : supplier;
        if (baseline instanceof RoutedInstances routed) {
            return Mono.deferContextual(context -> {
                if (context.hasKey(Lane.KEY)) {
                    return fetchAndChoose(supplier, request);
                }
                List<ServiceInstance> cached = routed.getIfCached(request);
                return cached == null ? fetchAndChoose(routed, request) : Mono.just(choose(cached));
            });
        }
        return fetchAndChoose(supplier, request);
    }

    private Mono<Response<ServiceInstance>> fetchAndChoose(ServiceInstanceListSupplier supplier, Request<?> request) {
        return supplier.get(request).next().map(all -> {
            Response<ServiceInstance> response = choose(all);
            ServiceInstance chosen = response.getServer();
            if (chosen != null && supplier instanceof SelectedInstanceCallback callback) {
                callback.selectedServiceInstance(chosen);
            }
            return response;
        });
    }

    private Response<ServiceInstance> choose(List<ServiceInstance> all) {
        if (all.isEmpty()) {
            LOG.warn("There is no instance of {} to choose", service);
            return new EmptyResponse();
        }
        return new DefaultResponse(choice.among(all));
    }
}
