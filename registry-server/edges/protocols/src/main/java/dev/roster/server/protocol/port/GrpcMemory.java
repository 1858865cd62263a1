package dev.roster.server.protocol.port;

import io.grpc.Context;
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
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the memory that gRPC retains for a {@link Connection}. The library bounds each message and nothing else: it
 * would buffer half-sent requests and unread responses of any number of calls.
 */
final class GrpcMemory extends ServerStreamTracer.Factory implements ServerInterceptor {

    /** About what the objects of an open call take. */
    private static final long CALL_BYTES = 1536;

    /** What goes before each message: a flag and its length. */
    private static final int PREFIX_BYTES = 5;

    private static final Context.Key<Messages> MESSAGES = Context.key("roster.messages");

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new Messages(CALL_BYTES + Negotiator.sizeOf(headers));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        BoundedCall<Q, A> bounded = new BoundedCall<>(call);
        MESSAGES.get().countFor(bounded);
        return bounded.start(headers, next);
    }

    /**
     * Charges a request until its call ends, a stream message until it is read, and a response until {@link Frames}
     * sees it written. Everything except responses arrives on the connection's thread.
     */
    private static final class Messages extends ServerStreamTracer {

        private final long callBytes;
        private volatile @Nullable BoundedCall<?, ?> call;
        private boolean single;
        private boolean ended;
        private long received;

        Messages(long callBytes) {
            this.callBytes = callBytes;
        }

        @Override
        public Context filterContext(Context context) {
            return context.withValue(MESSAGES, this);
        }

        void countFor(BoundedCall<?, ?> started) {
            call = started;
            single = started.getMethodDescriptor().getType().clientSendsOneMessage();
            hold(callBytes);
        }

        @Override
        public void inboundWireSize(long bytes) {
            BoundedCall<?, ?> known = call;
            if (ended || known == null) {
                return;
            }
            received += bytes;
            hold(bytes);
            if (single) {
                known.requestHas(received);
            }
        }

        @Override
        public void inboundMessageRead(int number, long wireBytes, long plainBytes) {
            if (!single && !ended) {
                hold(-received);
                received = 0;
            }
        }

        @Override
        public void outboundMessageSent(int number, long wireBytes, long plainBytes) {
            hold(PREFIX_BYTES + wireBytes);
        }

        @Override
        public void streamClosed(Status status) {
            ended = true;
            hold(-callBytes - received);
            BoundedCall<?, ?> known = call;
            if (known != null) {
                known.ended(status);
            }
        }

        private void hold(long bytes) {
            BoundedCall<?, ?> known = call;
            if (known != null) {
                known.connection().hold(bytes);
            }
        }
    }

    /** Follows gRPC's handler: releases written responses, and charges data that no call has requested yet. */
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
            lookSoon(context);
        }

        private void lookSoon(ChannelHandlerContext context) {
            if (!looking && connection.isOpen()) {
                looking = true;
                var _ = connection.executor().schedule(() -> look(context), LOOK_AFTER.toMillis(),
                        TimeUnit.MILLISECONDS);
            }
        }

        private void look(ChannelHandlerContext context) {
            long before = unasked;
            unasked = 0;
            looking = false;
            try {
                http2.connection().forEachActiveStream(stream -> {
                    if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) {
                        // Answered before its request has ended: gRPC reads no more, and would leave it open (RFC 9113, section 8.1).
                        var _ = http2.resetStream(context.pipeline().context(http2), stream.id(),
                                Http2Error.NO_ERROR.code(), context.newPromise());
                    } else {
                        unasked += http2.decoder().flowController().unconsumedBytes(stream);
                    }
                    return true;
                });
            } catch (Http2Exception e) {
                connection.cut();
            }
            context.flush();
            connection.hold(unasked - before);
            if (unasked > 0) {
                lookSoon(context);
            }
        }
    }
}
