package dev.roster.server.store.raft.transport;

import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.PrivateField;
import io.atomix.cluster.messaging.MessagingConfig;
import io.atomix.cluster.messaging.MessagingService;
import io.atomix.cluster.messaging.impl.NettyMessagingService;
import io.atomix.utils.net.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.EventExecutorChooserFactory.EventExecutorChooser;
import io.netty.util.concurrent.MultithreadEventExecutorGroup;
import java.lang.reflect.Constructor;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Atomix's messages over TCP, on connections that are opened here and watched by {@link PeerConnections}. Atomix 3.1.12
 * opens them with these defects:
 *
 * <ul>
 * <li>It resolves names on the sender's thread, which may be the Raft thread. For a name that does not resolve it
 * connects to the wildcard address, where the member reaches itself.
 * <li>It waits for ever when a connection is accepted and then closed, reset or silent before the handshake ends. No
 * other connection is opened in its place, so a leader never reaches that follower again.
 * <li>Its client tries the next member after a {@link ConnectException}, but keeps asking a dead one after most other
 * failures.
 * </ul>
 */
public final class GuardedMessaging extends NettyMessagingService {

    /** Covers connecting, certificate checks and a pause of the peer's JVM. Applies separately to the name lookup. */
    static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(3);

    /** The timeout doubles with each handshake that exceeds it: cold JVMs on few cores would otherwise never finish one. */
    private static final int MOST_DOUBLINGS = 2;

    private static final int CONNECT_TIMEOUT_MILLIS = 1000;
    private static final int SOCKET_BUFFER_BYTES = 1024 * 1024;

    private static final PrivateField POOL = field("channelPool");
    private static final PrivateField CLIENT_THREADS = field("clientGroup");
    private static final PrivateField SERVER_THREADS = field("serverGroup");
    private static final PrivateField CHANNEL_TYPE = field("clientChannelClass");
    private static final PrivateField LISTENER = field("serverChannel");
    private static final PrivateField TIMEOUTS = field("timeoutExecutor");
    private static final PrivateField CHOOSER = new PrivateField(MultithreadEventExecutorGroup.class, "chooser");

    private final PeerVerifier verifier;
    private final PeerConnections connections;
    private final Duration handshakeTimeout;
    private final Duration idleTimeout;
    private final Map<Address, Integer> slowHandshakes = new ConcurrentHashMap<>();
    private final Set<Address> refusing = ConcurrentHashMap.newKeySet();
    private volatile Consumer<MemberIdentity> callers = _ -> {};
    private volatile @Nullable String sharedName;

    /** Platform threads, since a lookup blocks in native code. They end by themselves when idle. */
    private final Executor connector = Executors
            .newCachedThreadPool(Thread.ofPlatform().daemon().name("roster-store-connect-", 0).factory());

    public GuardedMessaging(PeerVerifier verifier, MessagingConfig config) {
        this(verifier, config, InetAddress::getAllByName, HANDSHAKE_TIMEOUT, AcceptedConnections.IDLE_TIMEOUT);
    }

    GuardedMessaging(PeerVerifier verifier, MessagingConfig config, NameLookup.Resolver resolver,
            Duration handshakeTimeout, Duration idleTimeout) {
        super(MemberTransport.CLUSTER, withoutLookup(verifier.identity().member()), config);
        this.verifier = verifier;
        this.connections = new PeerConnections(verifier, new NameLookup(resolver, connector));
        this.handshakeTimeout = handshakeTimeout;
        this.idleTimeout = idleTimeout;
        Object pool = POOL.get(this);
        Function<Address, CompletableFuture<Channel>> factory = this::open;
        new PrivateField(pool.getClass(), "factory").set(pool, factory);
        // Before the port opens: a peer closes the connection if this handler is missing.
        registerHandler(MemberIdentity.SUBJECT, (_, caller) -> {
            callers.accept(MemberIdentity.decode(caller));
            return verifier.identity().encode();
        }, Runnable::run);
    }

    /**
     * Atomix's encoder would resolve the member's own name on the event loop, and fail while it has none. No receiver
     * uses that IP address.
     */
    private static Address withoutLookup(MemberAddress self) {
        return new Address(self.host(), self.port(), InetAddress.getLoopbackAddress());
    }

    PeerConnections connections() {
        return connections;
    }

    public PeerVerifier verifier() {
        return verifier;
    }

    /** Sets the listener that is called, on an event loop, with each identity that a caller reports. */
    void onCaller(Consumer<MemberIdentity> listener) {
        callers = listener;
    }

    @Override
    public CompletableFuture<MessagingService> start() {
        return super.start().thenApply(started -> {
            ((Channel) LISTENER.get(this)).pipeline().addFirst(new AcceptedConnections(idleTimeout));
            useOneEventLoop();
            for (PrivateField threads : List.of(SERVER_THREADS, CLIENT_THREADS)) {
                threads.set(this, ChannelThreads.of((EventLoopGroup) threads.get(this)));
            }
            return started;
        });
    }

    /** With a loop for each connection and a pool for timeouts, each message would wake two threads of its own. */
    private void useOneEventLoop() {
        EventExecutor loop = restrictToOneLoop((EventLoopGroup) CLIENT_THREADS.get(this));
        ScheduledThreadPoolExecutor localTimeouts = (ScheduledThreadPoolExecutor) TIMEOUTS.get(this);
        TIMEOUTS.set(this, loop);
        var _ = loop.terminationFuture().addListener(_ -> localTimeouts.shutdown());
    }

    static EventExecutor restrictToOneLoop(EventLoopGroup group) {
        EventExecutor loop = group.next();
        EventExecutorChooser chooser = () -> loop;
        CHOOSER.set(group, chooser);
        return loop;
    }

    @Override
    public CompletableFuture<Void> sendAsync(Address to, String type, byte[] payload, boolean keepAlive) {
        return verifier.isFormerOwner(to) ? takenOver(to) : super.sendAsync(to, type, payload, true);
    }

    /** Always uses the pool: Atomix would open any other connection by itself. */
    @Override
    public CompletableFuture<byte[]> sendAndReceive(Address to, String type, byte[] payload, boolean keepAlive,
            @Nullable Duration timeout, Executor executor) {
        return verifier.isFormerOwner(to)
                ? takenOver(to)
                : super.sendAndReceive(to, type, payload, true, timeout, executor);
    }

    /** Atomix delivers whatever is sent to the member's own address locally. */
    private static <T> CompletableFuture<T> takenOver(Address to) {
        return CompletableFuture.failedFuture(new ConnectException(to + " is now the address of this member"));
    }

    /** Does not block, and fails with a {@link ConnectException} only. The pool tries again with the next message. */
    private CompletableFuture<Channel> open(Address to) {
        CompletableFuture<Channel> opened = new CompletableFuture<>();
        var _ = connections.locate(to).orTimeout(handshakeTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenComposeAsync(ip -> connect(to, new InetSocketAddress(ip, to.port())), connector)
                .whenComplete((channel, error) -> {
                    if (error == null) {
                        opened.complete(channel);
                    } else {
                        opened.completeExceptionally(unreachable(to, error));
                    }
                });
        return opened;
    }

    private CompletableFuture<Channel> connect(Address to, InetSocketAddress endpoint) {
        CompletableFuture<Channel> usable = new CompletableFuture<>();
        CompletableFuture<Channel> handshake = new CompletableFuture<>();
        var _ = handshake.thenAccept(
                channel -> channel.pipeline().addAfter("decoder", "peer", connections.watch(to, endpoint, usable)))
                .exceptionally(error -> {
                    usable.completeExceptionally(error);
                    return null;
                });
        ChannelFuture connecting = bootstrap(atomixHandshake(to, handshake)).connect(endpoint);
        Channel channel = connecting.channel();
        var _ = connecting.addListener(connected -> {
            if (connected.cause() instanceof ConnectException
                    && !(connected.cause() instanceof ConnectTimeoutException)) {
                refusing.add(to);
            } else {
                refusing.remove(to);
            }
            if (connected.isSuccess()) {
                var _ = channel.closeFuture().addListener(_ -> usable
                        .completeExceptionally(new ConnectException(to + " closed the connection in its handshake")));
            } else {
                usable.completeExceptionally(connected.cause());
            }
        });
        int doublings = slowHandshakes.getOrDefault(to, 0);
        return usable.orTimeout(handshakeTimeout.toMillis() << doublings, TimeUnit.MILLISECONDS)
                .whenComplete((_, error) -> {
                    if (error instanceof TimeoutException) {
                        slowHandshakes.put(to, Math.min(doublings + 1, MOST_DOUBLINGS));
                    } else {
                        slowHandshakes.remove(to);
                    }
                    if (error != null && channel.isOpen()) {
                        var _ = channel.close();
                    }
                });
    }

    private Bootstrap bootstrap(ChannelHandler handshake) {
        return new Bootstrap().group((EventLoopGroup) CLIENT_THREADS.get(this))
                .channel(((Class<?>) CHANNEL_TYPE.get(this)).asSubclass(Channel.class))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .option(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(handshake).addLast(new SenderHeader());
                        TlsHandshakes.offload(channel.pipeline());
                    }
                });
    }

    /** Returns whether the last attempt to connect found the host up, and nothing on the port. */
    boolean isRefusing(Address to) {
        return refusing.contains(to) && connections.responsive(to).isEmpty();
    }

    /** Sets the name to verify in certificates instead of the dialed host. */
    void expectName(@Nullable String name) {
        sharedName = name;
    }

    /** Returns Atomix's handler for TLS, which verifies the dialed name, and for the protocol's version. */
    private ChannelHandler atomixHandshake(Address to, CompletableFuture<Channel> done) {
        try {
            String name = enableNettyTls ? "$SslClientChannelInitializer" : "$BasicClientChannelInitializer";
            Constructor<?> initializer = Class.forName(NettyMessagingService.class.getName() + name)
                    .getDeclaredConstructors()[0];
            initializer.setAccessible(true);
            return (ChannelHandler) (enableNettyTls
                    ? initializer.newInstance(this, done, sharedName == null ? to : Address.from(sharedName, to.port()))
                    : initializer.newInstance(this, done));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Atomix's handshake can't be set up", e);
        }
    }

    private static Throwable unreachable(Address to, Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        return cause instanceof ConnectException
                ? cause
                : new ConnectException(to + " can't be reached: " + cause).initCause(cause);
    }

    private static PrivateField field(String name) {
        return new PrivateField(NettyMessagingService.class, name);
    }
}
