package dev.roster.spring.grpc;

import dev.roster.spring.discovery.RosterServiceInstance;
import dev.roster.spring.lane.GrpcMarks;
import dev.roster.spring.loadbalancer.InstanceChooser;
import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Chooses the instance of each attempt. Lane and rules give the candidates, and a connected one of them gets the call. It
 * waits only if none is connected and one is still connecting. Thread-safe.
 */
final class InstancePicker extends SubchannelPicker {
    private final Resolution resolution;
    private final Map<InstanceKey, Link> links;
    private final boolean allReady;

    /** Only the headers that rules name. */
    private final Map<String, Optional<Metadata.Key<String>>> keys = new ConcurrentHashMap<>();

    /**
     * The state of the connection to an instance.
     *
     * @param subchannel null unless it is ready
     */
    record Link(ConnectivityState state, @Nullable Subchannel subchannel, Status status) {
        static final Link CONNECTING = new Link(ConnectivityState.CONNECTING, null, Status.OK);

        static Link ready(Subchannel subchannel) {
            return new Link(ConnectivityState.READY, subchannel, Status.OK);
        }

        static Link failed(Status status) {
            return new Link(ConnectivityState.TRANSIENT_FAILURE, null, status);
        }

        boolean isReady() {
            return state == ConnectivityState.READY;
        }

        boolean hasFailed() {
            return state == ConnectivityState.TRANSIENT_FAILURE;
        }
    }

    InstancePicker(Resolution resolution, Map<InstanceKey, Link> links) {
        this.resolution = resolution;
        this.links = links;
        this.allReady = links.values().stream().allMatch(Link::isReady);
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs args) {
        CallState call = CallState.of(args.getCallOptions());
        List<ServiceInstance> candidates = candidates(call, args.getHeaders());
        // gRPC keeps such a call after an error, and picks again.
        boolean waits = args.getCallOptions().isWaitForReady();
        if (candidates.isEmpty()) {
            if (!waits) {
                resolution.calls().recordWithoutInstance(resolution.service());
            }
            return PickResult.withError(Status.UNAVAILABLE.withDescription(resolution.baseline().isEmpty()
                    ? "Roster knows no healthy instance of " + resolution.service()
                    : "No instance of " + resolution.service() + " matches the routing rules and required tags"));
        }
        List<ServiceInstance> ready = having(Link::isReady, candidates);
        if (!ready.isEmpty()) {
            ServiceInstance chosen = resolution.chooser().among(ready);
            return PickResult.withSubchannel(Objects.requireNonNull(linkTo(chosen).subchannel()),
                    new ClientStreamTracer.Factory() {
                        @Override
                        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info,
                                Metadata headers) {
                            return begin(chosen, call, args);
                        }
                    });
        }
        if (!reachable(candidates).isEmpty()) {
            return PickResult.withNoResult();
        }
        ServiceInstance chosen = resolution.chooser().among(candidates);
        Status cause = linkTo(chosen).status();
        Status failure = Status.UNAVAILABLE.withCause(cause.getCause())
                .withDescription("Cannot connect to " + chosen.getHost() + ":"
                        + ((RosterServiceInstance) chosen).grpcPort() + ", an instance of " + resolution.service()
                        + ": " + cause.getDescription());
        if (!waits) {
            // A canary that accepts no connections must be rolled back.
            begin(chosen, call, args).streamClosed(failure);
        }
        return PickResult.withError(failure);
    }

    private List<ServiceInstance> candidates(CallState call, Metadata headers) {
        String lane = call.lane();
        List<ServiceInstance> inLane = lane == null ? List.of() : InstanceChooser.inLane(resolution.inLanes(), lane);
        return inLane.isEmpty()
                ? resolution.chooser().candidates(resolution.baseline(), name -> header(headers, name), this::reachable,
                        call.failed())
                : inLane;
    }

    private @Nullable String header(Metadata headers, String name) {
        return GrpcMarks.first(headers,
                keys.computeIfAbsent(name, header -> Optional.ofNullable(GrpcMarks.textKey(header))).orElse(null));
    }

    private List<ServiceInstance> reachable(List<ServiceInstance> instances) {
        return having(link -> !link.hasFailed(), instances);
    }

    /** Returns the same list if all pass, since it may keep its own turn and weights. */
    private List<ServiceInstance> having(Predicate<Link> wanted, List<ServiceInstance> instances) {
        if (allReady) {
            return instances;
        }
        List<ServiceInstance> left = instances.stream().filter(one -> wanted.test(linkTo(one))).toList();
        return left.size() == instances.size() ? instances : left;
    }

    private Link linkTo(ServiceInstance instance) {
        return Objects.requireNonNull(links.get(InstanceKey.of(instance)));
    }

    private ClientStreamTracer begin(ServiceInstance instance, CallState call, PickSubchannelArgs args) {
        String lane = call.lane();
        // A lane's unfinished code must not count against the shared instances that it calls.
        Consumer<Status> outcome = lane == null
                ? resolution.calls().begin((RosterServiceInstance) instance, args.getMethodDescriptor())
                : status -> {};
        return new ClientStreamTracer() {
            // Runs after all interceptors, so a tracer cannot replace the baggage any more.
            @Override
            public void streamCreated(Attributes transport, Metadata headers) {
                if (lane != null) {
                    GrpcMarks.mark(headers, lane);
                }
            }

            @Override
            public void streamClosed(Status status) {
                if (!status.isOk()) {
                    call.failedAt(instance);
                }
                outcome.accept(status);
            }
        };
    }
}
