package dev.roster.spring.grpc;

import dev.roster.spring.lane.GrpcMarks;
import dev.roster.spring.lane.Lane;
import dev.roster.spring.lane.RosterLaneProperties;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** What the picker must know about a call, across its attempts. It may run on another thread than the caller. */
final class CallState {
    private static final CallOptions.Key<CallState> KEY = CallOptions.Key.create("roster");

    private final @Nullable String lane;
    private volatile @Nullable ServiceInstance failed;

    private CallState(@Nullable String lane) {
        this.lane = lane;
    }

    static CallState of(CallOptions options) {
        CallState state = options.getOption(KEY);
        return state == null ? new CallState(null) : state;
    }

    @Nullable
    String lane() {
        return lane;
    }

    /** Returns the instance at which the previous attempt failed; null for the first attempt. */
    @Nullable
    ServiceInstance failed() {
        return failed;
    }

    void failedAt(ServiceInstance instance) {
        failed = instance;
    }

    /** Gives each call its state, with the lane of the calling thread or else of this instance. */
    record Interceptor(RosterLaneProperties lanes) implements ClientInterceptor {

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            String marked = lanes.enabled() ? Lane.current() : null;
            ClientCall<Q, R> call = next.newCall(method,
                    options.withOption(KEY, new CallState(marked == null ? lanes.name() : marked)));
            return marked == null ? call : new ForwardingClientCall.SimpleForwardingClientCall<>(call) {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    super.start(GrpcMarks.inLane(listener, marked), headers);
                }
            };
        }
    }
}
