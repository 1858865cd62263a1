package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Protocol;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** The ports of all protocols, which share their threads and bounds. They can be opened again after a stop. Thread-safe. */
public final class Ports implements AutoCloseable {

    /**
     * Limit (Protocols): Size of a gRPC request message.
     *
     * <p>A value of 1.5 MiB plus overhead; protocols enforce lower limits with their own errors.
     */
    static final int MAX_MESSAGE_BYTES = 2 * 1024 * 1024;

    /**
     * Limit (Protocols): Size of a request's URI, and of its headers.
     *
     * <p>As for the web server: a token of a provider may have several kilobytes.
     */
    static final int MAX_HEADER_BYTES = 16 * 1024;

    /** Far above a caller's quota, since beyond it clients wait without an error. */
    private static final int MAX_CALLS_PER_CONNECTION = 20_000;

    /** Idle time after which a client is pinged, so that the streams of a dead one end. */
    private static final Duration PING_AFTER = Duration.ofMinutes(1);

    /** Idle time after which a gRPC connection without calls is closed; its client reconnects on demand. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(30);

    /** Attempts to find a free port whose second port is free too. */
    private static final int PAIR_ATTEMPTS = 50;

    private static final int MAX_PORT = 65_535;

    private final Connections connections;
    private final @Nullable Supplier<SSLEngine> tls;
    private final EventLoopGroup loops;
    private final Map<Protocol, Opened> open = new ConcurrentHashMap<>();

    private record Opened(Listening listening, URI url, List<Integer> numbers) {}

    /**
     * Where a protocol is served.
     *
     * @param socket with port 0 for any that is free
     * @param advertised where clients reach it; port 0 stands for the one that it listens on
     */
    public record Address(InetSocketAddress socket, URI advertised) {

        /** On loopback, a request for a foreign host name indicates DNS rebinding. */
        boolean isMeantBy(String host) {
            String name = host.lastIndexOf(':') > host.lastIndexOf(']')
                    ? host.substring(0, host.lastIndexOf(':'))
                    : host;
            return !socket.getAddress().isLoopbackAddress() || NetUtil.isValidIpV4Address(name)
                    || NetUtil.isValidIpV6Address(name)
                    || name.equalsIgnoreCase("localhost") || name.equalsIgnoreCase(advertised.getHost());
        }

        private URI url(int port) {
            return advertised.getPort() == 0
                    ? URI.create(advertised.getScheme() + "://" + advertised.getHost() + ":" + port)
                    : advertised;
        }
    }

    /**
     * Creates the ports, none of them open.
     *
     * @param tls called for each new connection; null for clear text
     * @param threads how many serve connections
     */
    public Ports(Connections connections, @Nullable Supplier<SSLEngine> tls, int threads, ThreadFactory factory) {
        this.connections = connections;
        this.tls = tls;
        this.loops = new MultiThreadIoEventLoopGroup(threads, factory, NioIoHandler.newFactory());

    }

    /**
     * Listens for a protocol.
     *
     * @param all routes, of which those of this protocol are served
     * @throws IOException if the port is taken, or not allowed
     */
    public void open(Protocol protocol, Address address, List<Routes> all) throws IOException {
        List<Routes> routes = all.stream().filter(some -> some.protocol() == protocol).toList();
        Optional<Frames> frames = routes.stream().map(Routes::frames).filter(Objects::nonNull).findFirst();
        open.put(protocol,
                frames.isPresent()
                        ? openForFrames(address, frames.get())
                        : openForCalls(address, routes, protocol.secondPortAbove()));
    }

    private Opened openForFrames(Address address, Frames frames) throws IOException {
        FramedPort port = new FramedPort(frames, connections, tls, loops);
        int number = port.open(address.socket);
        return new Opened(port, address.url(number), List.of(number));
    }

    private Opened openForCalls(Address address, List<Routes> routes, int secondAbove) throws IOException {
        for (int attempt = 1;; attempt++) {
            Server first = listen(address, address.socket.getPort(), routes);
            int port = first.getPort();
            Listening listening = new Listening.ForCalls(first);
            if (secondAbove == 0) {
                return new Opened(listening, address.url(port), List.of(port));
            }
            try {
                Listening second = new Listening.ForCalls(listen(address, port + secondAbove, routes));
                return new Opened(new Listening.Pair(listening, second), address.url(port),
                        List.of(port, port + secondAbove));
            } catch (IOException e) {
                first.shutdownNow();
                if (address.socket.getPort() != 0 || attempt == PAIR_ATTEMPTS) {
                    throw new IOException("they also need port " + (port + secondAbove) + ", which is not free");
                }
            }
        }
    }

    private Server listen(Address address, int port, List<Routes> routes) throws IOException {
        if (port > MAX_PORT) {
            throw new IOException("there is no port " + port);
        }
        Negotiator negotiator = new Negotiator(connections, tls, Routes.handlerOf(routes), address);
        GrpcMemory memory = new GrpcMemory();
        return NettyServerBuilder
                .forAddress(new InetSocketAddress(address.socket.getAddress(), port), negotiator.asCredentials())
                .channelType(NioServerSocketChannel.class).bossEventLoopGroup(loops).workerEventLoopGroup(loops)
                .directExecutor()
                // To gRPC, an HTTP/1.1 connection never finishes its handshake; the negotiator has its own timeout.
                .handshakeTimeout(Long.MAX_VALUE, TimeUnit.MILLISECONDS)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES).maxInboundMetadataSize(MAX_HEADER_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                // A fixed window: tuning it takes a ping for nearly every small call.
                .flowControlWindow(NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                // No compression: memory is counted by wire size.
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
                .permitKeepAliveTime(1, TimeUnit.SECONDS).permitKeepAliveWithoutCalls(true)
                .keepAliveTime(PING_AFTER.toSeconds(), TimeUnit.SECONDS)
                .maxConnectionIdle(MAX_IDLE.toSeconds(), TimeUnit.SECONDS)
                .addStreamTracerFactory(memory).intercept(memory)
                .addServices(routes.stream().flatMap(some -> some.grpc().stream()).toList()).build().start();
    }

    /** Returns where clients reach this member by a protocol, empty until it has listened. */
    public Optional<URI> url(Protocol protocol) {
        return Optional.ofNullable(open.get(protocol)).map(Opened::url);
    }

    /** Returns the ports on which a protocol listens, which may differ from that of its {@link #url}. */
    public List<Integer> numbers(Protocol protocol) {
        return Optional.ofNullable(open.get(protocol)).map(Opened::numbers).orElse(List.of());
    }

    /** Returns whether the ports use TLS. That of DNS never does. */
    public boolean hasTls() {
        return tls != null;
    }

    /** Accepts no new connections, and closes each open one once its requests in progress are done. */
    public void stop() {
        open.values().forEach(port -> port.listening.stop());
    }

    /** Waits for the connections of a {@link #stop} to end, and cuts those that take longer. */
    public void awaitStop(Duration patience) throws InterruptedException {
        var cutting = loops.schedule(connections::cutAll, patience.toMillis(), TimeUnit.MILLISECONDS);
        for (Opened port : open.values()) {
            port.listening.awaitStop(patience.plusSeconds(1));
        }
        cutting.cancel(false);
    }

    @Override
    public void close() {
        stop();
        connections.cutAll();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
