package dev.roster.server.federation;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.federation.FederationRecords.LinkState;
import dev.roster.server.registry.FailoverInstances;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RemoteInstances;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the stored copies of other data centers' instances. Thread-safe. */
public final class InstanceCopies implements RemoteInstances {
    private final Store store;
    private final Topology topology;
    private final InstantSource clock;

    public InstanceCopies(Store store, Topology topology, InstantSource clock) {
        this.store = store;
        this.topology = topology;
        this.clock = clock;
    }

    @Override
    public List<String> datacenters(NamespaceName namespace) {
        return datacenters(store.view(), topology, namespace);
    }

    /** A data center with a broken link may be down with all its instances, so it is tried last. */
    static List<String> datacenters(ReadView view, Topology topology, NamespaceName namespace) {
        return topology.follows().stream().filter(source -> source.services().containsValue(namespace))
                .map(Topology.Source::name).sorted(Comparator.comparing(name -> isBroken(view, name))).toList();
    }

    @Override
    public boolean isBroken(String datacenter) {
        return isBroken(store.view(), datacenter);
    }

    private static boolean isBroken(ReadView view, String datacenter) {
        return LinkState.find(view, Partner.followed(datacenter)).filter(LinkState::broken).isPresent();
    }

    @Override
    public long version(String datacenter) {
        return store.view().find(FederationKeys.position(datacenter)).map(found -> found.modified().value()).orElse(0L);
    }

    @Override
    public List<RegisteredInstance> instances(String datacenter, ServiceKey service) {
        ReadView view = store.view();
        return FailoverInstances.preview(view, service, datacenter, offered(view, datacenter, service),
                clock.instant());
    }

    static Map<InstanceId, FailoverInstances.Offer> offered(ReadView view, String datacenter, ServiceKey service) {
        Map<InstanceId, FailoverInstances.Offer> offered = new LinkedHashMap<>();
        view.read(FederationKeys.instances(datacenter, service), ServiceCatalog.MAX_INSTANCES).keys().forEach(
                copy -> offered.put(FederationKeys.readInstance(copy.key()).id(),
                        FederationRecords.readOffer(view, copy)));
        return offered;
    }
}
