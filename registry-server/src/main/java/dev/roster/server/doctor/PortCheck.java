package dev.roster.server.doctor;

import dev.roster.server.protocol.Protocol;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that this member can bind its ports (briefly, without calling them) and reach the other members. */
final class PortCheck {
    private static final String CHECK = "port";
    private static final int MAX_PORT = 65_535;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private final ServerSettings settings;
    private final boolean memberRuns;

    private record Port(String setting, String addressSetting, @Nullable InetAddress address, int number, boolean udp) {

        boolean collidesWith(Port other) {
            return number == other.number && udp == other.udp
                    && (address == null || other.address == null || address.isAnyLocalAddress()
                            || other.address.isAnyLocalAddress() || address.equals(other.address));
        }

        void open(int port) throws IOException {
            if (udp) {
                new DatagramSocket(port, address).close();
            } else {
                new ServerSocket(port, 1, address).close();
            }
        }

        @Override
        public String toString() {
            String host = address == null ? "*" : address.getHostAddress();
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + number + (udp ? "/udp" : "") + " (" + setting
                    + ")";
        }
    }

    PortCheck(ServerSettings settings, boolean memberRuns) {
        this.settings = settings;
        this.memberRuns = memberRuns;
    }

    List<Finding> own() {
        List<Port> ports = ports();
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            Port port = ports.get(i);
            Optional<Port> twin = ports.subList(0, i).stream().filter(port::collidesWith).findFirst();
            findings.add(twin.isPresent()
                    ? Finding.bad(CHECK, port + " is also " + twin.get().setting(), "a port of its own",
                            "Change one of the two.")
                    : look(port));
        }
        return findings;
    }

    private List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        Stream.concat(Stream.of(settings.web()), settings.management().stream()).forEach(web -> ports
                .add(new Port(web.prefix() + ".port", web.prefix() + ".address", web.address(), web.port(), false)));
        RosterProperties.Cluster cluster = settings.roster().cluster();
        // The only member of a list opens no cluster port either.
        if (!cluster.isStandalone() && cluster.members().size() != 1) {
            // The member list overrides the port setting.
            Optional<MemberAddress> listed = cluster.members().stream()
                    .filter(member -> member.id().equals(cluster.member())).findFirst();
            ports.add(new Port(listed.isPresent() ? "roster.cluster.members" : "roster.cluster.port",
                    "roster.cluster.bind-address", cluster.bindAddress(),
                    listed.map(MemberAddress::port).orElse(cluster.port()), false));
        }
        settings.protocols().protocols().forEach((protocol, listener) -> {
            if (listener.port() != 0) {
                String setting = "roster.protocol." + protocol.label() + ".port";
                InetAddress address = settings.web().address();
                int number = listener.port() + settings.protocols().portOffset();
                ports.add(new Port(setting, "server.address", address, number, false));
                if (protocol == Protocol.DNS) {
                    ports.add(new Port(setting, "server.address", address, number, true));
                }
                if (protocol.secondPortAbove() != 0) {
                    ports.add(new Port(setting, "server.address", address, number + protocol.secondPortAbove(), false));
                }
            }
        });
        return ports.stream().filter(port -> port.number() > 0).toList();
    }

    private Finding look(Port port) {
        if (port.number() > MAX_PORT) {
            return Finding.bad(CHECK, port + " is no port", "one up to " + MAX_PORT, "Lower " + port.setting() + ".");
        }
        try {
            port.open(0);
        } catch (IOException e) {
            return Finding.bad(CHECK, port + " cannot be opened: " + ReportText.reason(e), "an address of this machine",
                    "Set " + port.addressSetting() + " to one, or to 0.0.0.0 for all.");
        }
        try {
            port.open(port.number());
        } catch (IOException e) {
            return memberRuns
                    ? Finding.good(CHECK, port + " is taken", "in use, since the member is running")
                    : Finding.bad(CHECK, port + " cannot be opened: " + ReportText.reason(e),
                            "a free port, as no member runs with this data directory",
                            (port.number() < 1024 ? "A port below 1024 takes CAP_NET_BIND_SERVICE. " : "")
                                    + "Stop what listens there (ss -tulpn names it), or change " + port.setting()
                                    + ".");
        }
        return memberRuns
                ? Finding.warning(CHECK, port + " is free", "in use by the running member",
                        "Wait if it is starting; else restart it, or ask with the settings that it was started with.")
                : Finding.good(CHECK, port + " is free", "that, as no member runs");
    }

    /** Connects to each other member of the list, without sending anything. */
    List<Finding> others() {
        RosterProperties.Cluster cluster = settings.roster().cluster();
        return cluster.members().stream().filter(member -> !member.id().equals(cluster.member())).map(PortCheck::reach)
                .toList();
    }

    private static Finding reach(MemberAddress member) {
        String expected = "that its port takes connections";
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(member.host()), member.port()),
                    (int) CONNECT_TIMEOUT.toMillis());
            return Finding.good("peer", member + " is reached", expected);
        } catch (UnknownHostException e) {
            return Finding.warning("peer", member + " has a host name that does not resolve", expected,
                    "Correct it in roster.cluster.members, or in DNS.");
        } catch (IOException e) {
            return Finding.warning("peer", member + " is not reached: " + ReportText.reason(e), expected,
                    "Start that member; if it runs, look at its roster.cluster.bind-address and at firewalls.");
        }
    }
}
