package dev.roster.spring.calls;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/**
 * Counts the calls that a gRPC server serves. A tracer, unlike an interceptor, also sees the status of an uncaught
 * exception. A stream counts when it ends, by its status only. Calls of unknown methods do not count.
 */
final class ServedGrpcCalls<T extends ServerBuilder<T>> extends ServerStreamTracer.Factory
        implements
            ServerBuilderCustomizer<T> {
    private static final List<String> MANAGEMENT = List.of("grpc.health.", "grpc.reflection.", "grpc.channelz.");
    private static final ServerStreamTracer UNCOUNTED = new ServerStreamTracer() {};

    private final ServedCounter counter;

    ServedGrpcCalls(ServedCounter counter) {
        this.counter = counter;
    }

    @Override
    public void customize(T builder) {
        builder.addStreamTracerFactory(this);
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        for (String prefix : MANAGEMENT) {
            if (method.startsWith(prefix)) {
                return UNCOUNTED;
            }
        }
        return new Call(method);
    }

    private final class Call extends ServerStreamTracer {
        private final String method;
        private ServedCounter.@Nullable Open unary;
        private boolean stream;
        private boolean closed;

        Call(String method) {
            this.method = method;
        }

        /** Runs on the application's executor, so possibly after the caller has cancelled. */
        @Override
        public synchronized void serverCallStarted(ServerCallInfo<?, ?> call) {
            stream = call.getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY;
            unary = stream || closed ? null : counter.begin(method, null);
        }

        @Override
        public synchronized void streamClosed(Status status) {
            closed = true;
            boolean givenUp = GrpcStatuses.isGivenUp(status);
            ServedCounter.Open open = stream && !givenUp ? counter.begin(method, null) : unary;
            if (open != null && givenUp) {
                counter.timeOut(open);
            } else if (open != null) {
                counter.end(open, GrpcStatuses.toHttp(status));
            }
        }
    }
}
