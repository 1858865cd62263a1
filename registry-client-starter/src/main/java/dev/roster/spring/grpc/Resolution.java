package dev.roster.spring.grpc;

import dev.roster.spring.calls.GrpcCalls;
import dev.roster.spring.loadbalancer.InstanceChooser;
import io.grpc.Attributes;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/**
 * What the resolver tells Roster's balancer. Other policies see only the baseline's addresses.
 *
 * @param inLanes the instances of all lanes
 * @param addresses by instance; empty for an unknown host, and missing while its name is being looked up
 * @param onAccepted run by the balancer
 */
record Resolution(String service, List<ServiceInstance> baseline, List<ServiceInstance> inLanes,
        Map<ServiceInstance, List<SocketAddress>> addresses, InstanceChooser chooser, GrpcCalls calls,
        Runnable onAccepted) {
    static final Attributes.Key<Resolution> KEY = Attributes.Key.create("roster");

    /** gRPC formats the attributes for its channel trace. */
    @Override
    public String toString() {
        return service + ": " + baseline.size() + " instances, and " + inLanes.size() + " in lanes";
    }
}
