package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.Peer;
import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** A connection to a port, with the memory that it holds. It is the peer of the calls of gRPC on it. Thread-safe. */
public final class Connection implements Peer {

    static final Attributes.Key<Connection> KEY = Attributes.Key.create("roster.connection");

    /** So far below zero that it stays there, whatever is still held and released. */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    /** Retry delay of a push; a fast network sends some megabytes in this time. */
    private static final Duration PUSH_AGAIN = Duration.ofMillis(50);

    private final Channel channel;
    private final Connections all;
    private final String address;
    private final AtomicLong held = new AtomicLong();
    private volatile Optional<X509Certificate> certificate = Optional.empty();
    private volatile long requestBytes;
    private volatile @Nullable ChannelHandlerContext http2;

    Connection(Channel channel, String address, Connections all) {
        this.channel = channel;
        this.address = address;
        this.all = all;
    }

    /** Returns the connection that a call has come by. */
    public static Connection of(ServerCall<?, ?> call) {
        return Objects.requireNonNull(call.getAttributes().get(KEY));
    }

    /**
     * Keeps a stream ready while memory is short, as long as its own client reads. For tiny responses that must not be
     * late, such as those to keep-alives.
     *
     * @param call as the port has given it to its handler
     */
    public static void markUrgent(ServerCall<?, ?> call) {
        ((BoundedCall<?, ?>) call).markUrgent();
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return certificate;
    }

    /** Browsers use HTTP/2 only if TLS negotiates it, and they are given HTTP/1.1. */
    @Override
    public boolean mayBeWebPage() {
        return false;
    }

    @Override
    public ScheduledExecutorService executor() {
        return channel.eventLoop();
    }

    @Override
    public long requestBytes() {
        return requestBytes;
    }

    @Override
    public void hold(long bytes) {
        if (bytes != 0 && isOpen(held.getAndAdd(bytes))) {
            all.count(bytes);
        }
    }

    @Override
    public void noteRejection(Limit limit, String detail) {
        all.rejections().note(limit, address, detail);
    }

    @Override
    public void release(long bytes) {
        hold(-bytes);
    }

    /** Counts it until it closes; tells whether there is room for it. */
    boolean register() {
        boolean fits = all.add(this);
        channel.closeFuture().addListener(_ -> {
            releaseAll();
            all.remove(this);
        });
        return fits;
    }

    /** Records the client certificate after the TLS handshake. */
    void secured(SSLEngine engine) {
        try {
            certificate = Optional.of((X509Certificate) engine.getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            certificate = Optional.empty();
        }
    }

    void speaksGrpc(ChannelHandlerContext handlerContext) {
        http2 = handlerContext;
        // Set first: then either this sees that the replica is not current, or cutGrpc sees this connection.
        if (!mayStayOpen()) {
            cut();
        }
    }

    boolean isGrpc() {
        return http2 != null;
    }

    /** See {@link Connections#guardWith}. */
    boolean mayStayOpen() {
        return all.keepsAlive();
    }

    /** Returns the context of gRPC's handler. */
    ChannelHandlerContext http2() {
        return Objects.requireNonNull(http2);
    }

    void delivers(long bytes) {
        requestBytes = bytes;
    }

    long held() {
        return held.get();
    }

    boolean isOpen() {
        return isOpen(held.get());
    }

    private static boolean isOpen(long held) {
        return held > CLOSED / 2;
    }

    /** Tells whether it may begin another call. */
    boolean hasRoom() {
        return isOpen() && all.hasRoomBeside(held.get());
    }

    /** Returns whether a response of this size, added to the unread ones, would nearly exhaust the memory. */
    boolean isOverfullWith(long bytes) {
        return all.isNearlyFullWith(bytes);
    }

    /** Returns whether its streams may send messages that could also wait. */
    boolean mayPush() {
        return hasRoom() && !all.isNearlyFullWith(0);
    }

    /** Schedules a retry for a stream that {@linkplain #mayPush had to wait}. */
    void pushLater(Runnable again) {
        if (isOpen()) {
            var _ = executor().schedule(again, PUSH_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Closes it abruptly, bypassing the handlers, which would wait for unsent data. */
    void cut() {
        releaseAll();
        channel.eventLoop().execute(() -> {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            var _ = first == null ? channel.close() : first.close();
        });
    }

    private void releaseAll() {
        long before = held.getAndSet(CLOSED);
        if (isOpen(before)) {
            all.count(-before);
        }
    }
}
