package dev.roster.spring.grpc;

import dev.roster.routing.Lanes;
import dev.roster.spring.discovery.RosterServiceInstance;
import dev.roster.spring.loadbalancer.InstanceChooser;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

/** Gives one channel the instances of a service, from the application's stream. An idle channel shuts its resolver down. */
final class RosterResolver extends NameResolver {
    private static final Logger LOG = LoggerFactory.getLogger(RosterResolver.class);

    private final String service;
    private final ChannelSources sources;
    private final SynchronizationContext sync;
    private final Executor offload;
    private final HostAddresses hosts;
    private @Nullable Listener2 listener;
    private @Nullable InstanceChooser chooser;
    private boolean subscribing;
    private boolean subscribed;
    private boolean policyChecked;

    RosterResolver(String service, ChannelSources sources, Args args) {
        this.service = service;
        this.sources = sources;
        this.sync = args.getSynchronizationContext();
        this.offload = Objects.requireNonNull(args.getOffloadExecutor());
        this.hosts = new HostAddresses(sources.dns(), args, offload, this::publish);
    }

    String service() {
        return service;
    }

    /** TLS checks it as a host name, which cannot have an underscore. */
    @Override
    public String getServiceAuthority() {
        return service.replace('_', '-');
    }

    @Override
    public void start(Listener2 channel) {
        listener = channel;
        sources.updates().add(this);
        refresh();
    }

    /** The stream needs no refresh. gRPC also calls this, with a backoff, after an error. */
    @Override
    public void refresh() {
        if (subscribed) {
            hosts.refresh();
        } else if (!subscribing) {
            subscribing = true;
            var unused = CompletableFuture.completedFuture(true).thenComposeAsync(now -> subscribe(), offload)
                    .whenComplete((loaded, failure) -> sync.execute(() -> subscribed(loaded, failure)));
        }
    }

    /** Completes with the instances, lanes and rules, or after the lookup timeout. May read last good copies from disk. */
    private CompletableFuture<Optional<InstanceChooser>> subscribe() {
        CompletableFuture<?> instances = sources.view().instancesLater(service);
        ChannelSources.Routing routing = sources.routing();
        if (routing == null) {
            return instances.thenApply(done -> Optional.empty());
        }
        CompletableFuture<?> lanes = routing.lanes()
                ? sources.view().instancesLater(Lanes.companionOf(service))
                : instances;
        InstanceChooser created = routing.choosers().apply(service);
        return CompletableFuture.allOf(instances, lanes, created.loaded()).thenApply(done -> Optional.of(created));
    }

    private void subscribed(Optional<InstanceChooser> loaded, @Nullable Throwable failure) {
        subscribing = false;
        if (failure == null) {
            subscribed = true;
            chooser = loaded.orElse(null);
            publish();
        } else if (listener != null) {
            listener.onError(
                    Status.UNAVAILABLE.withDescription("Cannot subscribe to the service " + service)
                            .withCause(failure));
        }
    }

    /**
     * Applies a change of the service. Any thread may call it.
     *
     * @param done run when new calls follow the change, also after a shutdown or a failure
     */
    void update(Runnable done) {
        sync.execute(() -> {
            try {
                publish();
            } finally {
                // Older versions of gRPC queue the change of the picker.
                sync.executeLater(done);
            }
        });
    }

    private void publish() {
        Listener2 channel = listener;
        if (channel == null || !subscribed) {
            return;
        }
        ChannelSources.Routing routing = sources.routing();
        List<ServiceInstance> baseline = sources.view().callable(service);
        List<ServiceInstance> inLanes = routing != null && routing.lanes()
                ? sources.view().callable(Lanes.companionOf(service))
                : List.of();
        Map<ServiceInstance, List<SocketAddress>> addresses = addressesOf(
                Stream.concat(baseline.stream(), inLanes.stream()).toList());
        List<EquivalentAddressGroup> groups = baseline.stream().map(one -> addresses.getOrDefault(one, List.of()))
                .filter(all -> !all.isEmpty()).map(EquivalentAddressGroup::new).toList();
        Attributes.Builder attributes = Attributes.newBuilder();
        if (routing != null && chooser != null) {
            attributes.set(Resolution.KEY, new Resolution(service, baseline, inLanes, addresses, chooser,
                    routing.calls(), () -> policyChecked = true));
        } else if (groups.isEmpty() && !addresses.keySet().containsAll(baseline)) {
            // Other policies would fail the calls that wait for the first lookup of a host.
            return;
        }
        var unused = channel.onResult2(ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(groups))
                .setAttributes(attributes.build()).build());
        if (!policyChecked && sources.expectsRules()) {
            policyChecked = true;
            LOG.warn("The gRPC channel to {} ignores routing rules, canaries, lanes, zones and weights, because it does"
                    + " not use the load-balancing policy '{}'. Set its target in spring.grpc.client, and no policy"
                    + " in its service config", service, RosterBalancer.POLICY);
        }
    }

    private Map<ServiceInstance, List<SocketAddress>> addressesOf(List<ServiceInstance> instances) {
        hosts.keep(instances.stream().map(ServiceInstance::getHost).collect(Collectors.toSet()));
        Map<ServiceInstance, List<SocketAddress>> addresses = new HashMap<>();
        for (ServiceInstance instance : instances) {
            List<InetAddress> found = hosts.of(instance.getHost());
            int port = ((RosterServiceInstance) instance).grpcPort();
            if (found != null) {
                addresses.put(instance,
                        found.stream().<SocketAddress>map(ip -> new InetSocketAddress(ip, port)).toList());
            }
        }
        return addresses;
    }

    @Override
    public void shutdown() {
        listener = null;
        sources.updates().remove(this);
        hosts.keep(Set.of());
    }
}
