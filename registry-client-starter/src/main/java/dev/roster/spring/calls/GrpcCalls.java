package dev.roster.spring.calls;

import dev.roster.spring.discovery.RosterServiceInstance;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Consumer;

/**
 * Records the attempts of gRPC calls, for canaries and ejection. A stream counts by its status only, since its duration
 * says nothing about the instance. Thread-safe; for the starter's own use.
 */
public final class GrpcCalls {
    private final CallRecorder recorder;

    GrpcCalls(CallRecorder recorder) {
        this.recorder = recorder;
    }

    /** Starts an attempt, and returns what takes its final status. */
    public Consumer<Status> begin(RosterServiceInstance instance, MethodDescriptor<?, ?> method) {
        boolean unary = method.getType() == MethodDescriptor.MethodType.UNARY;
        CallTarget target = CallTarget.of(instance);
        Object attempt = new Object();
        recorder.begin(attempt, target, unary);
        return status -> {
            if (unary ? status.getCode() == Status.Code.CANCELLED : GrpcStatuses.isGivenUp(status)) {
                recorder.abandon(attempt);
            } else {
                recorder.end(attempt, target, GrpcStatuses.toHttp(status));
            }
        };
    }

    /** Counts a call for which no instance could be chosen. */
    public void recordWithoutInstance(String service) {
        recorder.recordWithoutInstance(service);
    }
}
