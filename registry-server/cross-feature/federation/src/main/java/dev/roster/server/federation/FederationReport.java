package dev.roster.server.federation;

import dev.roster.api.federation.ConfigPromotion;
import dev.roster.api.federation.DataCenters;
import dev.roster.api.federation.FollowPosition;
import dev.roster.api.federation.FollowedDataCenter;
import dev.roster.api.federation.ServiceFailover;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ProposedChangeSet;
import dev.roster.server.federation.FederationRecords.Arrival;
import dev.roster.server.federation.FederationRecords.Position;
import dev.roster.server.federation.FederationRecords.Serving;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports the state of federation for the API and metrics, from the local replica. Needs no leader. Thread-safe. */
public final class FederationReport {
    private static final int MAX_LISTED = 100;
    private static final double MILLIS = 1000;

    private final Store store;
    private final Topology topology;
    private final LinkWatch links;

    /** Creates the report and registers its metrics. */
    public FederationReport(Store store, Topology topology, LinkWatch links, MeterRegistry meters) {
        this.store = store;
        this.topology = topology;
        this.links = links;
        for (Partner partner : topology.partners()) {
            Tags tags = Tags.of("datacenter", partner.name(), "role", partner.role());
            Gauge.builder("roster.federation.silent", () -> seconds(links.link(partner).silent())).baseUnit("seconds")
                    .description("Time since the last contact with the other data center").tags(tags).register(meters);
            Gauge.builder("roster.federation.lag", () -> seconds(links.link(partner).lag())).baseUnit("seconds")
                    .description("Maximum age of the copied state; grows while the link is down, NaN until known")
                    .tags(tags)
                    .register(meters);
        }
        for (Topology.Source source : topology.follows()) {
            Gauge.builder("roster.federation.failovers", () -> failovers(store.view(), source).size())
                    .description("Services without a healthy local instance that the other data center serves")
                    .tag("datacenter", source.name())
                    .register(meters);
            Gauge.builder("roster.federation.held.items", () -> held(source))
                    .description("Items of the other data center that cannot be proposed")
                    .tag("datacenter", source.name())
                    .register(meters);
        }
    }

    private static double seconds(@Nullable Duration time) {
        return time == null ? Double.NaN : time.toMillis() / MILLIS;
    }

    /** Returns all links. */
    public DataCenters get(Caller caller) {
        caller.require(Role.READER, AccessScope.EVERYWHERE);
        ReadView view = store.view();
        return new DataCenters(topology.name(),
                topology.follows().stream().map(source -> followed(view, source)).toList(),
                topology.partners().stream().filter(Partner::isFollower).map(links::link).toList());
    }

    private FollowedDataCenter followed(ReadView view, Topology.Source source) {
        List<ServiceFailover> failovers = failovers(view, source);
        Map<String, String> services = new HashMap<>();
        source.services().forEach((there, here) -> services.put(there.value(), here.value()));
        return new FollowedDataCenter(links.link(Partner.followed(source.name())),
                Position.findWhole(view, source).map(FollowPosition::revision).orElse(null), services,
                view.count(FederationKeys.instances(source.name())), failovers.size(),
                failovers.stream().limit(MAX_LISTED).toList(), source.configs().entrySet().stream()
                        .map(pair -> promotion(view, source.name(), pair.getKey(), pair.getValue())).toList());
    }

    private static List<ServiceFailover> failovers(ReadView view, Topology.Source source) {
        List<ServiceFailover> failovers = new ArrayList<>();
        for (KeyValue stored : view.read(FederationKeys.failovers(), Integer.MAX_VALUE).keys()) {
            Serving serving = Serving.of(stored);
            if (serving.datacenter().equals(source.name())) {
                ServiceKey service = FederationKeys.readFailover(stored.key());
                failovers
                        .add(new ServiceFailover(service.namespace().value(), service.name().value(), serving.since()));
            }
        }
        return failovers;
    }

    private long held(Topology.Source source) {
        ReadView view = store.view();
        return source.configs().values().stream()
                .flatMap(namespace -> view.read(FederationKeys.arrivals(source.name(), namespace), Integer.MAX_VALUE)
                        .keys().stream())
                .filter(stored -> Arrival.of(stored).held() != null).count();
    }

    private static ConfigPromotion promotion(ReadView view, String datacenter, NamespaceName from,
            NamespaceName namespace) {
        Map<String, String> held = new HashMap<>();
        int waiting = 0;
        for (KeyValue stored : view.read(FederationKeys.arrivals(datacenter, namespace), Integer.MAX_VALUE).keys()) {
            Arrival arrival = Arrival.of(stored);
            waiting += arrival.changeSet() == 0 ? 1 : 0;
            if (arrival.held() != null && held.size() < MAX_LISTED) {
                held.put(FederationKeys.readItem(stored.key()).name().value(), arrival.held());
            }
        }
        List<ChangeSet> underWay = ProposedChangeSet.underWay(view, namespace, Promotion.author(datacenter));
        return new ConfigPromotion(from.value(), namespace.value(),
                underWay.isEmpty() ? null : underWay.getLast().key().id(),
                waiting, held);
    }
}
