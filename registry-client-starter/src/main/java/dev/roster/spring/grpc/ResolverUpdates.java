package dev.roster.spring.grpc;

import dev.roster.client.AcknowledgementHold;
import dev.roster.routing.Lanes;
import dev.roster.spring.discovery.ServiceChangeListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Passes changes of services to the running resolvers. A drain is acknowledged only when their channels have applied it. */
final class ResolverUpdates implements ServiceChangeListener {
    private final Set<RosterResolver> resolvers = ConcurrentHashMap.newKeySet();
    private final Supplier<AcknowledgementHold> holds;

    ResolverUpdates(Supplier<AcknowledgementHold> holds) {
        this.holds = holds;
    }

    void add(RosterResolver resolver) {
        resolvers.add(resolver);
    }

    void remove(RosterResolver resolver) {
        resolvers.remove(resolver);
    }

    @Override
    public void changed(String service) {
        String baseline = Lanes.baselineOf(service);
        for (RosterResolver resolver : resolvers) {
            if (resolver.service().equals(baseline)) {
                resolver.update(holds.get()::close);
            }
        }
    }
}
