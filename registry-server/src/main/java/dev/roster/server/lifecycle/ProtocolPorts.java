package dev.roster.server.lifecycle;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.protocol.OpenStreams;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

/** Opens the protocol ports after the web server, whose certificate they use, and closes them before it. */
public final class ProtocolPorts implements SmartLifecycle {

    /** For calls in progress at shutdown. Short, because dead clients never disconnect and the web server is next. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final int MAX_PORT = 65_535;

    private static final Logger log = LoggerFactory.getLogger("roster.start");

    private final Ports ports;
    private final OpenStreams lasting;
    private final List<Routes> routes;
    private final Map<Protocol, Ports.Address> addresses;
    private volatile boolean running;

    public ProtocolPorts(Ports ports, OpenStreams lasting, List<Routes> routes,
            Map<Protocol, Ports.Address> addresses) {
        this.ports = ports;
        this.lasting = lasting;
        this.routes = routes;
        this.addresses = addresses;
    }

    /**
     * Returns where each protocol is served.
     *
     * @param bound the address of the server, null for all
     */
    public static Map<Protocol, Ports.Address> addresses(ProtocolProperties properties, @Nullable InetAddress bound,
            RosterProperties.Cluster cluster, boolean tls) {
        Map<Protocol, Ports.Address> addresses = new EnumMap<>(Protocol.class);
        properties.protocols().forEach((protocol, listener) -> {
            int port = port(protocol, listener.port(), properties.portOffset());
            URI url = listener.advertisedUrl();
            if (url == null) {
                url = url(scheme(protocol, tls),
                        Objects.requireNonNullElseGet(properties.advertisedHost(), () -> host(bound, cluster)),
                        port);
            }
            addresses.put(protocol, new Ports.Address(new InetSocketAddress(bound, port), url));
        });
        return addresses;
    }

    private static int port(Protocol protocol, int port, int offset) {
        if (port + offset > MAX_PORT) {
            throw new StartRefusedException("roster.protocol." + protocol.label()
                    + ".port and roster.protocol.port-offset add up to " + (port + offset) + ".",
                    "Choose them so that the port is at most " + MAX_PORT + ".");
        }
        return port == 0 ? 0 : port + offset;
    }

    private static String host(@Nullable InetAddress bound, RosterProperties.Cluster cluster) {
        if (bound != null && !bound.isAnyLocalAddress()) {
            return bound.getHostAddress();
        }
        return cluster.members().stream().filter(member -> member.id().equals(cluster.member()))
                .map(MemberAddress::host).findFirst()
                .orElseGet(ProtocolPorts::machineName);
    }

    private static String machineName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            log.warn(
                    "This machine does not know its name, so clients are told localhost: set roster.protocol.advertised-host");
            return "localhost";
        }
    }

    private static String scheme(Protocol protocol, boolean tls) {
        if (protocol == Protocol.DNS || protocol == Protocol.ZOOKEEPER) {
            return protocol.label();
        }
        return tls ? "https" : "http";
    }

    private static URI url(String scheme, String host, int port) {
        try {
            URI url = new URI(scheme, null, host, port, null, null, null);
            if (url.getPort() != port) {
                throw new URISyntaxException(host, "more than a host");
            }
            return url;
        } catch (URISyntaxException e) {
            throw new StartRefusedException(
                    "Clients would be told to reach this member at '" + host + "', which is not a valid URL host.",
                    "Set roster.protocol.advertised-host to a name or an IP address, without scheme and port.");
        }
    }

    @Override
    public void start() {
        lasting.resume();
        addresses.forEach(this::open);
        running = true;
    }

    private void open(Protocol protocol, Ports.Address address) {
        String name = protocol.label();
        try {
            ports.open(protocol, address, routes);
        } catch (IOException e) {
            throw new StartRefusedException(
                    "The server cannot listen for clients of %s on %s, port %s: %s.".formatted(name,
                            address.socket().getHostString(), address.socket().getPort(),
                            NestedExceptionUtils.getMostSpecificCause(e).getMessage()),
                    "Stop what listens there, which may be %s itself or another member. Or set roster.protocol.%s.port to a free port."
                            .formatted(name, name));
        }
        log.info("Clients of {} reach this member at {}", name, ports.url(protocol).orElseThrow());
    }

    /** Closes the ports first, so that a client whose stream ends reconnects to another member. */
    @Override
    public void stop() {
        running = false;
        ports.stop();
        lasting.stop();
        try {
            ports.awaitStop(PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Like the web server, keeps its ports while a test context is paused. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
