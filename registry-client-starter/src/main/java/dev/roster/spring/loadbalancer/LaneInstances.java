package dev.roster.spring.loadbalancer;

import dev.roster.routing.Lanes;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.lane.Lane;
import dev.roster.spring.lane.MarkedInstance;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Offers a marked request the instances of its lane, and those of the baseline if the lane has none. */
final class LaneInstances extends DelegatingServiceInstanceListSupplier {
    private final ServiceView view;
    private final String companion;
    private final @Nullable String ownLane;

    /**
     * Creates a supplier, and subscribes at once, so that lanes are known if Roster is down at the first marked request.
     *
     * @param ownLane the lane of calls without a mark, null for none
     */
    LaneInstances(ServiceInstanceListSupplier baseline, ServiceView view, @Nullable String ownLane) {
        super(baseline);
        this.view = view;
        this.companion = Lanes.companionOf(baseline.getServiceId());
        this.ownLane = ownLane;
        var unused = view.instancesLater(companion);
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return inLane(getDelegate().get());
    }

    @Override
    public Flux<List<ServiceInstance>> get(@SuppressWarnings("rawtypes") Request request) {
        return inLane(getDelegate().get(request));
    }

    /** Returns whether calls from this thread go to the baseline, unless Reactor's context has a mark. */
    boolean isBaselineThread() {
        return ownLane == null && Lane.current() == null;
    }

    private Flux<List<ServiceInstance>> inLane(Flux<List<ServiceInstance>> baseline) {
        String ofThread = Lane.current();
        return Flux.deferContextual(context -> {
            String lane = context.getOrDefault(Lane.KEY, ofThread == null ? ownLane : ofThread);
            if (lane == null) {
                return baseline;
            }
            return Mono.fromFuture(view.instancesLater(companion), true)
                    .map(all -> InstanceChooser.inLane(all, lane))
                    .flatMapMany(found -> found.isEmpty() ? baseline : Flux.just(found))
                    .map(all -> all.stream().<ServiceInstance>map(one -> new MarkedInstance(one, lane)).toList());
        });
    }
}
