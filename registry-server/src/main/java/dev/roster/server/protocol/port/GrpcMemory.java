package dev.roster.server.protocol.port;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts what gRPC keeps for a {@link Connection}. The library bounds each message and nothing else: it would buffer half-sent requests
 * and unread answers of any number of calls.
 */
final class GrpcMemory extends ServerStreamTracer.Factory implements ServerInterceptor {

    /** About what the objects of an open call take, with usual headers. */
    private static final int CALL_BYTES = 2048;

    /** What goes before each message: a flag and its length. */
    private static final int PREFIX_BYTES = 5;

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new Messages(Math.max(CALL_BYTES, Negotiator.sizeOf(headers)));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        Connection connection = Connection.of(call);
        if (!connection.hasRoom()) {
            call.close(Status.RESOURCE_EXHAUSTED.withDescription(Connections.BUSY), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return next.startCall(new SimpleForwardingServerCall<>(call) {
            private boolean dropped;

            // Answers that were under way when the connection was cut would take memory that nobody counts.
            @Override
            public void sendMessage(A message) {
                if (connection.isOpen()) {
                    super.sendMessage(message);
                } else {
                    dropped = true;
                }
            }

            @Override
            public void close(Status status, Metadata trailers) {
                super.close(dropped ? Status.UNAVAILABLE : status, trailers);
            }
        }, headers);
    }

    /** Holds a request until its call ends, a message of a stream until it is read, and an answer until {@link Frames} has seen it go. */
    private static final class Messages extends ServerStreamTracer {

        private final long callBytes;
        private volatile @Nullable Connection connection;
        private boolean single;
        private boolean closed;
        private long received;

        Messages(long callBytes) {
            this.callBytes = callBytes;
        }

        @Override
        public synchronized void serverCallStarted(ServerCallInfo<?, ?> call) {
            if (!closed) {
                connection = call.getAttributes().get(Connection.KEY);
                single = call.getMethodDescriptor().getType().clientSendsOneMessage();
                hold(callBytes);
            }
        }

        @Override
        public synchronized void inboundWireSize(long bytes) {
            if (!closed) {
                received += bytes;
                hold(bytes);
            }
        }

        @Override
        public synchronized void inboundMessageRead(int number, long wireBytes, long plainBytes) {
            if (!single && !closed) {
                hold(-received);
                received = 0;
            }
        }

        @Override
        public void outboundMessageSent(int number, long wireBytes, long plainBytes) {
            hold(PREFIX_BYTES + wireBytes);
        }

        @Override
        public synchronized void streamClosed(Status status) {
            closed = true;
            hold(-callBytes - received);
        }

        private void hold(long bytes) {
            Connection known = connection;
            if (known != null) {
                known.hold(bytes);
            }
        }
    }

    /** Behind gRPC's handler: releases answers that have gone out, and holds data that has come and no call has asked for yet. */
    static final class Frames extends ChannelDuplexHandler {

        /** Looking at all streams after every read would cost more than the read. */
        private static final Duration LOOK_AFTER = Duration.ofMillis(100);

        private final Connection connection;
        private final Http2ConnectionHandler http2;
        private long unasked;
        private boolean looking;

        Frames(Connection connection, Http2ConnectionHandler http2) {
            this.connection = connection;
            this.http2 = http2;
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof ByteBufHolder frame) {
                int bytes = frame.content().readableBytes();
                promise.addListener(_ -> connection.release(bytes));
            }
            var _ = context.write(message, promise);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            lookSoon();
        }

        private void lookSoon() {
            if (!looking && connection.isOpen()) {
                looking = true;
                var _ = connection.executor().schedule(this::look, LOOK_AFTER.toMillis(), TimeUnit.MILLISECONDS);
            }
        }

        private void look() {
            long before = unasked;
            unasked = 0;
            looking = false;
            try {
                http2.connection().forEachActiveStream(stream -> {
                    unasked += http2.decoder().flowController().unconsumedBytes(stream);
                    return true;
                });
            } catch (Http2Exception e) {
                connection.cut();
            }
            connection.hold(unasked - before);
            if (unasked > 0) {
                lookSoon();
            }
        }
    }
}
