package dev.roster.spring.loadbalancer;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Supplies Spring Cloud LoadBalancer with the instances that an {@link InstanceRouter} selects for a request. */
final class RoutedInstances extends DelegatingServiceInstanceListSupplier {
    private final @Nullable Cache cache;
    private final InstanceRouter router;
    private final ServiceRules rules;
    private final boolean avoidsPrevious;

    /**
     * Creates a supplier.
     *
     * @param cache LoadBalancer's cache, which {@code all} fills; null if there is none
     * @param rules those of the router
     * @param avoidsPrevious whether a retry goes to another instance than the failed attempt
     */
    RoutedInstances(ServiceInstanceListSupplier all, @Nullable Cache cache, InstanceRouter router, ServiceRules rules,
            boolean avoidsPrevious) {
        super(all);
        this.cache = cache;
        this.router = router;
        this.rules = rules;
        this.avoidsPrevious = avoidsPrevious;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return route(getDelegate(), null);
    }

    @Override
    public Flux<List<ServiceInstance>> get(@SuppressWarnings("rawtypes") Request request) {
        return route(() -> getDelegate().get(request), request);
    }

    private static @Nullable String header(@Nullable Request<?> request, String name) {
        RequestData data = request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
        return data == null || data.getHeaders() == null ? null : data.getHeaders().getFirst(name);
    }

    /**
     * Returns the instances for a request; null if they or the rules have to be fetched first. Reads the cache directly: the
     * operators of LoadBalancer's caching supplier cost as much as the routing.
     */
    @SuppressWarnings("unchecked")
    @Nullable
    List<ServiceInstance> getIfCached(@Nullable Request<?> request) {
        List<ServiceInstance> all = cache == null ? null : cache.get(getServiceId(), List.class);
        return all == null || all.isEmpty() || !rules.loaded().isDone()
                ? null
                : select(all, request);
    }

    private Flux<List<ServiceInstance>> route(Supplier<Flux<List<ServiceInstance>>> lookup,
            @Nullable Request<?> request) {
        return Flux.defer(() -> {
            List<ServiceInstance> cached = getIfCached(request);
            return cached == null ? routeWhenLoaded(lookup.get(), request) : Flux.just(cached);
        });
    }

    private Flux<List<ServiceInstance>> routeWhenLoaded(Flux<List<ServiceInstance>> instances,
            @Nullable Request<?> request) {
        return (rules.loaded().isDone()
                ? instances
                : instances.delayUntil(all -> Mono.fromFuture(rules.loaded(), true)))
                .map(all -> select(all, request));
    }

    private List<ServiceInstance> select(List<ServiceInstance> all, @Nullable Request<?> request) {
        ServiceInstance failed = avoidsPrevious && request != null
                && request.getContext() instanceof RetryableRequestContext context
                        ? context.getPreviousServiceInstance()
                        : null;
        return router.select(all, name -> header(request, name), UnaryOperator.identity(), failed);
    }
}
