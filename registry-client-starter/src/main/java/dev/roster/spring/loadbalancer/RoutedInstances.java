package dev.roster.spring.loadbalancer;

import dev.roster.routing.RoutingRules;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Narrows the instances of a service for a request: by required tags, then by routing rules, then by zone. */
final class RoutedInstances extends DelegatingServiceInstanceListSupplier {
    private final PreferredInstances preferred;
    private final ServiceRules rules;
    private final String caller;
    private final DoubleSupplier random;
    private volatile @Nullable Resolved last;

    private record Resolved(List<ServiceInstance> instances, RoutingRules rules, RouteTable table) {}

    /**
     * Creates a supplier.
     *
     * @param rules closed with this supplier
     * @param caller the name of this application
     */
    RoutedInstances(ServiceInstanceListSupplier all, PreferredInstances preferred, ServiceRules rules, String caller,
            DoubleSupplier random) {
        super(all);
        this.preferred = preferred;
        this.rules = rules;
        this.caller = caller;
        this.random = random;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return route(getDelegate().get(), name -> null);
    }

    @Override
    public Flux<List<ServiceInstance>> get(@SuppressWarnings("rawtypes") Request request) {
        return route(getDelegate().get(request), name -> header(request, name));
    }

    private static @Nullable String header(@Nullable Request<?> request, String name) {
        RequestData data = request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
        return data == null || data.getHeaders() == null ? null : data.getHeaders().getFirst(name);
    }

    private Flux<List<ServiceInstance>> route(Flux<List<ServiceInstance>> instances,
            Function<String, @Nullable String> headers) {
        return (rules.loaded().isDone()
                ? instances
                : instances.delayUntil(all -> Mono.fromFuture(rules.loaded(), true)))
                .map(all -> table(all).select(headers, random));
    }

    @SuppressWarnings("ReferenceEquality") // LoadBalancer's cache returns the same list until the service changes
    private RouteTable table(List<ServiceInstance> all) {
        Resolved known = last;
        RoutingRules current = rules.current();
        if (known != null && known.rules == current && known.instances == all) {
            return known.table;
        }
        // Without that cache every list is new, and the pools must still keep their turns.
        RouteTable table = known != null && known.rules == current && known.instances.equals(all)
                ? known.table
                : new RouteTable(getServiceId(), current.rules().stream()
                        .filter(rule -> rule.callers().isEmpty() || rule.callers().contains(caller)).toList(),
                        preferred.tagged(all), subset -> new InstancePool(preferred.nearest(subset)));
        last = new Resolved(all, current, table);
        return table;
    }

    @Override
    public void destroy() throws Exception {
        rules.close();
        super.destroy();
    }
}
