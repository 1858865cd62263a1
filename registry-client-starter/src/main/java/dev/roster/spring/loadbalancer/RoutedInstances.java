package dev.roster.spring.loadbalancer;

import dev.roster.routing.CanaryShare;
import dev.roster.routing.RoutingRules;
import java.util.List;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Narrows the instances of a service for a request: by required tags, routing rules, ejections and zone. */
final class RoutedInstances extends DelegatingServiceInstanceListSupplier {
    private final @Nullable Cache cache;
    private final PreferredInstances preferred;
    private final ServiceRules rules;
    private final Supplier<@Nullable CanaryShare> canary;
    private final UnaryOperator<List<ServiceInstance>> notEjected;
    private final String caller;
    private final DoubleSupplier random;
    private volatile @Nullable Resolved last;

    private record Resolved(List<ServiceInstance> instances, RoutingRules rules, @Nullable CanaryShare share,
            RouteTable table) {}

    /**
     * Creates a supplier.
     *
     * @param cache LoadBalancer's cache, which {@code all} fills; null if there is none
     * @param rules closed with this supplier
     * @param canary read again when the list of instances is a new one, as after any change of the service
     * @param notEjected removes ejected instances from a subset
     * @param caller the name of this application
     */
    RoutedInstances(ServiceInstanceListSupplier all, @Nullable Cache cache, PreferredInstances preferred,
            ServiceRules rules,
            Supplier<@Nullable CanaryShare> canary, UnaryOperator<List<ServiceInstance>> notEjected, String caller,
            DoubleSupplier random) {
        super(all);
        this.cache = cache;
        this.preferred = preferred;
        this.rules = rules;
        this.canary = canary;
        this.notEjected = notEjected;
        this.caller = caller;
        this.random = random;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return route(getDelegate(), name -> null);
    }

    @Override
    public Flux<List<ServiceInstance>> get(@SuppressWarnings("rawtypes") Request request) {
        return route(() -> getDelegate().get(request), name -> header(request, name));
    }

    private static @Nullable String header(@Nullable Request<?> request, String name) {
        RequestData data = request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
        return data == null || data.getHeaders() == null ? null : data.getHeaders().getFirst(name);
    }

    /** Returns the instances for a request; null if they or the rules have to be fetched first. */
    @Nullable
    List<ServiceInstance> getIfCached(@Nullable Request<?> request) {
        return routeCached(name -> header(request, name));
    }

    /** Reads the cache directly: the operators of LoadBalancer's caching supplier cost as much as the routing. */
    @SuppressWarnings("unchecked")
    private @Nullable List<ServiceInstance> routeCached(Function<String, @Nullable String> headers) {
        List<ServiceInstance> all = cache == null ? null : cache.get(getServiceId(), List.class);
        return all == null || all.isEmpty() || !rules.loaded().isDone()
                ? null
                : withoutEjected(table(all).select(headers, random));
    }

    private Flux<List<ServiceInstance>> route(Supplier<Flux<List<ServiceInstance>>> lookup,
            Function<String, @Nullable String> headers) {
        return Flux.defer(() -> {
            List<ServiceInstance> cached = routeCached(headers);
            return cached == null ? routeWhenLoaded(lookup.get(), headers) : Flux.just(cached);
        });
    }

    private Flux<List<ServiceInstance>> routeWhenLoaded(Flux<List<ServiceInstance>> instances,
            Function<String, @Nullable String> headers) {
        return (rules.loaded().isDone()
                ? instances
                : instances.delayUntil(all -> Mono.fromFuture(rules.loaded(), true)))
                .map(all -> withoutEjected(table(all).select(headers, random)));
    }

    private List<ServiceInstance> withoutEjected(InstancePool pool) {
        List<ServiceInstance> left = notEjected.apply(pool.ofAllZones());
        return left.size() == pool.ofAllZones().size() ? pool : preferred.nearest(left);
    }

    @SuppressWarnings("ReferenceEquality") // LoadBalancer's cache returns the same list until the service changes
    private RouteTable table(List<ServiceInstance> all) {
        Resolved known = last;
        RoutingRules current = rules.current();
        if (known != null && known.rules == current && known.instances == all) {
            return known.table;
        }
        CanaryShare share = canary.get();
        // Without that cache every list is new, and the pools must still keep their turns.
        RouteTable table = known != null && known.rules == current && Objects.equals(known.share, share)
                && known.instances.equals(all)
                        ? known.table
                        : new RouteTable(getServiceId(), current.effective(share).stream()
                                .filter(rule -> rule.callers().isEmpty() || rule.callers().contains(caller)).toList(),
                                preferred.tagged(all), subset -> new InstancePool(preferred.nearest(subset), subset));
        last = new Resolved(all, current, share, table);
        return table;
    }

    @Override
    public void destroy() throws Exception {
        rules.close();
        super.destroy();
    }
}
