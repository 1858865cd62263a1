package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Limit;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC call that sheds load when {@linkplain Connections memory is short}, so that a client that merely sends too
 * much gets a status and keeps its connection: new calls and large requests or responses are rejected, and streams are
 * not ready.
 */
final class BoundedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    /** Smaller messages of a call that has begun always pass. */
    private static final int LARGE_BYTES = 64 * 1024;

    private static final Status BUSY = Status.RESOURCE_EXHAUSTED.withDescription(Connections.BUSY);
    private static final Status UNSENT = Status.RESOURCE_EXHAUSTED
            .withDescription(
                    "too many unread responses on this connection; the call was executed, and its response dropped");

    private final Connection connection;
    private final int streamId;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean waiting = new AtomicBoolean();
    private volatile boolean urgent;

    // Confined to the connection's thread.
    private @Nullable Listener<Q> listener;
    private boolean delivered;
    private long requestBytes;

    BoundedCall(ServerCall<Q, A> call) {
        super(call);
        this.connection = Connection.of(call);
        // With a direct executor, a call is created while the headers of its stream are being read.
        this.streamId = ((Http2ConnectionHandler) connection.http2().handler()).connection().remote()
                .lastStreamCreated();
    }

    Connection connection() {
        return connection;
    }

    int streamId() {
        return streamId;
    }

    boolean isClosed() {
        return closed.get();
    }

    void markUrgent() {
        urgent = true;
    }

    Listener<Q> start(Metadata headers, ServerCallHandler<Q, A> handler) {
        if (!connection.hasRoom()) {
            reject(BUSY);
            return new Listener<>() {};
        }
        connection.delivers(0);
        listener = handler.startCall(this, headers);
        return new SimpleForwardingServerCallListener<>(listener) {
            @Override
            public void onMessage(Q message) {
                if (!closed.get()) {
                    delivered = true;
                    connection.delivers(requestBytes);
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!closed.get()) {
                    connection.delivers(requestBytes);
                    super.onHalfClose();
                }
            }
        };
    }

    /** Reports how much of the single request has arrived so far. */
    void requestHas(long bytes) {
        requestBytes = bytes;
        if (bytes > LARGE_BYTES && !delivered && !connection.hasRoom()) {
            reject(BUSY);
        }
    }

    @Override
    public boolean isReady() {
        if (!super.isReady()) {
            return false;
        }
        boolean may = urgent ? connection.isOpen() : connection.mayPush();
        if (!may && !waiting.getAndSet(true)) {
            connection.pushLater(this::wake);
        }
        return may;
    }

    private void wake() {
        waiting.set(false);
        if (!isCancelled() && isReady()) {
            signalReady();
        }
    }

    void signalReady() {
        if (listener != null) {
            listener.onReady();
        }
    }

    @Override
    public void sendHeaders(Metadata headers) {
        if (!closed.get()) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public void sendMessage(A message) {
        if (!connection.isOpen()) {
            // Sending would use untracked memory. The connection is closed, so the call is about to be cancelled.
            closed.set(true);
        } else if (!connection.hasRoom() && isTooMuch(message)) {
            reject(UNSENT);
        } else if (!closed.get()) {
            super.sendMessage(message);
        }
    }

    private void reject(Status status) {
        if (!closed.get()) {
            connection.noteRejection(Limit.MEMORY, status.getDescription() + " (roster.protocol.max-memory)");
            close(status, new Metadata());
        }
    }

    /** Notes a message that gRPC itself has rejected, which no handler sees. */
    void ended(Status status) {
        if (!closed.get() && status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
            connection.noteRejection(Limit.REQUEST_SIZE, String.valueOf(status.getDescription()));
        }
    }

    private boolean isTooMuch(A message) {
        if (!getMethodDescriptor().getType().serverSendsOneMessage()) {
            return false;
        }
        try (InputStream answer = getMethodDescriptor().streamResponse(message)) {
            return answer.available() > LARGE_BYTES && connection.isOverfullWith(answer.available());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!closed.getAndSet(true)) {
            super.close(status, trailers);
        }
    }
}
