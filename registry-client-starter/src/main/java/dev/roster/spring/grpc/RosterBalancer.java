package dev.roster.spring.grpc;

import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.Status;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Keeps a connection to each instance of a service, and gives the channel a new picker whenever one of them changes. */
final class RosterBalancer extends LoadBalancer {
    static final String POLICY = "roster";

    private final Helper helper;
    private Map<InstanceKey, Connection> connections = new HashMap<>();
    private @Nullable Resolution resolution;

    static final class Provider extends LoadBalancerProvider {
        @Override
        public LoadBalancer newLoadBalancer(Helper helper) {
            return new RosterBalancer(helper);
        }

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public int getPriority() {
            return 5;
        }

        @Override
        public String getPolicyName() {
            return POLICY;
        }
    }

    private RosterBalancer(Helper helper) {
        this.helper = helper;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        Resolution next = resolved.getAttributes().get(Resolution.KEY);
        if (next == null) {
            Status status = Status.UNAVAILABLE.withDescription("The load-balancing policy '" + POLICY
                    + "' needs a channel whose target in spring.grpc.client is roster:///SERVICE");
            handleNameResolutionError(status);
            return status;
        }
        next.onAccepted().run();
        Map<InstanceKey, Connection> before = connections;
        connections = new HashMap<>();
        Stream.concat(next.baseline().stream(), next.inLanes().stream()).forEach(instance -> {
            List<SocketAddress> addresses = next.addresses().get(instance);
            InstanceKey id = InstanceKey.of(instance);
            Connection known = before.get(id);
            if (known != null && known.fits(instance, addresses)) {
                known.instance = instance;
                connections.put(id, before.remove(id));
            } else {
                connections.put(id, new Connection(instance, addresses));
            }
        });
        resolution = next;
        publish();
        before.values().forEach(Connection::close);
        return Status.OK;
    }

    @Override
    public void handleNameResolutionError(Status error) {
        if (resolution == null) {
            helper.updateBalancingState(ConnectivityState.TRANSIENT_FAILURE,
                    new FixedResultPicker(PickResult.withError(error)));
        }
    }

    private void publish() {
        if (resolution == null) {
            return;
        }
        Map<InstanceKey, InstancePicker.Link> links = new HashMap<>();
        connections.forEach((id, connection) -> links.put(id, connection.link));
        ConnectivityState state = Stream.of(ConnectivityState.READY, ConnectivityState.CONNECTING)
                .filter(best -> links.values().stream().anyMatch(link -> link.state() == best)).findFirst()
                .orElse(ConnectivityState.TRANSIENT_FAILURE);
        helper.updateBalancingState(state, new InstancePicker(resolution, links));
    }

    @Override
    public void shutdown() {
        connections.values().forEach(Connection::close);
        connections.clear();
    }

    private final class Connection {
        private final @Nullable List<SocketAddress> addresses;
        private final @Nullable Subchannel subchannel;
        private ServiceInstance instance;
        private InstancePicker.Link link = InstancePicker.Link.CONNECTING;
        private boolean closed;

        Connection(ServiceInstance instance, @Nullable List<SocketAddress> addresses) {
            this.instance = instance;
            this.addresses = addresses;
            if (addresses == null || addresses.isEmpty()) {
                subchannel = null;
                if (addresses != null) {
                    link = InstancePicker.Link.failed(Status.UNAVAILABLE.withDescription("unknown host"));
                }
            } else {
                Subchannel created = helper.createSubchannel(
                        CreateSubchannelArgs.newBuilder().setAddresses(new EquivalentAddressGroup(addresses)).build());
                subchannel = created;
                created.start(state -> changed(created, state));
                created.requestConnection();
            }
        }

        /** An instance that registers anew after a crash must not wait for gRPC's backoff, which grows to two minutes. */
        boolean fits(ServiceInstance current, @Nullable List<SocketAddress> found) {
            return Objects.equals(addresses, found) && (!link.hasFailed() || instance.equals(current));
        }

        private void changed(Subchannel source, ConnectivityStateInfo info) {
            ConnectivityState state = info.getState();
            if (closed || state == ConnectivityState.SHUTDOWN) {
                return;
            }
            if (state == ConnectivityState.IDLE) {
                source.requestConnection();
            }
            InstancePicker.Link before = link;
            if (state == ConnectivityState.READY) {
                link = InstancePicker.Link.ready(source);
            } else if (state == ConnectivityState.TRANSIENT_FAILURE) {
                link = InstancePicker.Link.failed(info.getStatus());
                helper.refreshNameResolution();
            } else if (!link.hasFailed()) {
                // A failed one stays so until it is ready, or calls would wait for each new attempt.
                link = InstancePicker.Link.CONNECTING;
            }
            if (link.state() != before.state()) {
                publish();
            }
        }

        /** Open calls continue. */
        void close() {
            closed = true;
            if (subchannel != null) {
                subchannel.shutdown();
            }
        }
    }
}
