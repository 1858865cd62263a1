package dev.roster.spring.loadbalancer;

import dev.roster.routing.KnownVersions;
import dev.roster.routing.RoutingRules;
import java.util.List;
import java.util.function.DoubleSupplier;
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

/** Narrows the instances of a service for a request: by required tags, routing rules, ejections and zone. */
final class RoutedInstances extends DelegatingServiceInstanceListSupplier {
    private final @Nullable Cache cache;
    private final PreferredInstances preferred;
    private final ServiceRules rules;
    private final Supplier<KnownVersions> canary;
    private final UnaryOperator<List<ServiceInstance>> notEjected;
    private final boolean avoidsPrevious;
    private final String caller;
    private final DoubleSupplier random;
    private volatile @Nullable Resolved last;

    private record Resolved(List<ServiceInstance> instances, RoutingRules rules, KnownVersions versions,
            RouteTable table) {}

    /**
     * Creates a supplier.
     *
     * @param cache LoadBalancer's cache, which {@code all} fills; null if there is none
     * @param rules closed with this supplier
     * @param canary read again when the list of instances is a new one, as after any change of the service
     * @param notEjected removes ejected instances from a subset
     * @param avoidsPrevious whether a retry goes to another instance than the failed attempt
     * @param caller the name of this application
     */
    RoutedInstances(ServiceInstanceListSupplier all, @Nullable Cache cache, PreferredInstances preferred,
            ServiceRules rules,
            Supplier<KnownVersions> canary, UnaryOperator<List<ServiceInstance>> notEjected, boolean avoidsPrevious,
            String caller,
            DoubleSupplier random) {
        super(all);
        this.cache = cache;
        this.preferred = preferred;
        this.rules = rules;
        this.canary = canary;
        this.notEjected = notEjected;
        this.avoidsPrevious = avoidsPrevious;
        this.caller = caller;
        this.random = random;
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
        UnaryOperator<List<ServiceInstance>> usable = failed == null
                ? notEjected
                : subset -> notEjected.apply(subset).stream()
                        .filter(one -> one.getPort() != failed.getPort() || !one.getHost().equals(failed.getHost()))
                        .toList();
        return table(all).select(name -> header(request, name), random, usable, failed != null);
    }

    @SuppressWarnings("ReferenceEquality") // LoadBalancer's cache returns the same list until the service changes
    private RouteTable table(List<ServiceInstance> all) {
        Resolved known = last;
        RoutingRules current = rules.current();
        if (known != null && known.rules == current && known.instances == all) {
            return known.table;
        }
        KnownVersions versions = canary.get();
        // Without that cache every list is new, and the pools must still keep their turns.
        RouteTable table = known != null && known.rules == current && known.versions.equals(versions)
                && known.instances.equals(all)
                        ? known.table
                        : new RouteTable(getServiceId(), new RoutingRules(current.rules().stream()
                                .filter(rule -> rule.callers().isEmpty() || rule.callers().contains(caller)).toList(),
                                current.canary()), versions, preferred.tagged(all), preferred);
        last = new Resolved(all, current, versions, table);
        return table;
    }

    @Override
    public void destroy() throws Exception {
        rules.close();
        super.destroy();
    }
}
