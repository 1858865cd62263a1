package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.security.Caller;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows Roster's members as Consul servers and the caller's token, and rejects unsupported endpoints. */
public final class ClusterReads {
    /** The Consul version that members report. Clients select calls by it, so it is not Roster's own. */
    private static final String VERSION = "1.22.0";

    private static final int ALIVE = 1;
    private static final int FAILED = 4;

    private static final Map<String, List<String>> UNSUPPORTED = Map.of(
            "Tokens and rights are Roster's own: manage them in its console", List.of("acl/"),
            "Roster has no service mesh", List.of("connect/", "config/", "discovery-chain/", "agent/connect/",
                    "health/connect/", "catalog/connect/"),
            "Use 'bin/roster members'", List.of("operator/", "agent/join/", "agent/leave", "agent/force-leave/"),
            "Use 'bin/roster backup'", List.of("snapshot"),
            "Servers and agents reload their folders of definitions automatically", List.of("agent/reload"),
            "Roster has no network coordinates", List.of("coordinate/"));

    private final ClusterView cluster;
    private final String datacenter;
    private final Ports ports;
    private final boolean secured;

    /** The versions are those of Consul's gossip, which clients require although Roster has no gossip. */
    private record Member(String name, String addr, int port, Map<String, String> tags, int status, int protocolMin,
            int protocolMax, int protocolCur, int delegateMin, int delegateMax, int delegateCur) {}

    private record Config(String datacenter, String primaryDatacenter, String nodeName, String nodeId, String revision,
            boolean server, String version) {}

    public ClusterReads(ClusterView cluster, String datacenter, Ports ports, boolean secured) {
        this.cluster = cluster;
        this.datacenter = datacenter;
        this.ports = ports;
        this.secured = secured;
    }

    /** Returns its endpoints. Clients query the leader without a token, as a connectivity check. */
    public List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>(List.of(get("status/leader", true, (_, _) -> leader()),
                get("status/peers", true, (_, _) -> addresses(cluster.state(), ClusterMember::voter).toList()),
                get("catalog/datacenters", true, (_, _) -> List.of(datacenter)),
                get("agent/members", false, (_, _) -> cluster.state().members().stream().map(this::member).toList()),
                get("agent/self", false, (_, request) -> self(request.node(), request.agentHost())),
                get("acl/token/self", false, (caller, _) -> token(caller))));
        UNSUPPORTED.forEach((why, paths) -> paths.forEach(path -> all.addAll(refusals(path, why))));
        return all;
    }

    private static Endpoint get(String path, boolean open, BiFunction<Caller, Request, Object> answer) {
        Operation read = Operation.read(path.replace('/', '.'));
        return Endpoint.async("GET", "/v1/" + path, open ? read.open() : read,
                (caller, request) -> CompletableFuture.completedFuture(Wire.reply(answer.apply(caller, request))));
    }

    private static List<Endpoint> refusals(String path, String why) {
        return Stream.of("GET", "PUT", "POST", "DELETE")
                .map(method -> Endpoint.async(method, "/v1/" + path, Operation.read("unsupported").open(),
                        (_, _) -> CompletableFuture.failedFuture(new ConsulError(501, "Not supported. " + why))))
                .toList();
    }

    private String leader() {
        ClusterState state = cluster.state();
        return addresses(state, member -> member.id().equals(state.leader())).findFirst().orElse("");
    }

    private static Stream<String> addresses(ClusterState state, Predicate<ClusterMember> wanted) {
        return state.members().stream().filter(wanted).map(ClusterReads::address);
    }

    private static String address(ClusterMember member) {
        return Objects.requireNonNullElse(member.address(), member.id() + ":0");
    }

    private Member member(ClusterMember member) {
        return member(member.id(), Wire.Address.parse(address(member)), "consul", member.reachable());
    }

    private Member member(String name, Wire.Address at, String role, boolean alive) {
        Map<String, String> tags = Map.of("role", role, "dc", datacenter, "id", Wire.uuid(name), "port",
                Integer.toString(at.port()), "build", VERSION + ":roster", "vsn", "2", "segment", "");
        return new Member(name, at.address(), at.port(), tags, alive ? ALIVE : FAILED, 1, 5, 2, 2,
                5, 4);
    }

    /** The node is the caller's, since that is where clients look for what they have registered. */
    private Map<String, Object> self(String node, @Nullable String agentHost) {
        ClusterState state = cluster.state();
        Member self = state.members().stream().filter(member -> member.id().equals(state.member())).map(this::member)
                .findFirst().orElseThrow(() -> new ConsulError(503, "This member is not part of a cluster"));
        boolean isServer = agentHost == null;
        Map<String, String> consul = Map.of("server", Boolean.toString(isServer), "leader",
                Boolean.toString(isServer && state.isLedByMember()), "leader_addr", leader());
        return Map.of("Config", new Config(datacenter, datacenter, node, Wire.uuid(node), "roster", isServer, VERSION),
                "DebugConfig", debugConfig(node, isServer), "Member",
                agentHost == null ? self : member(node, new Wire.Address(agentHost, 0), "node", true), "Meta", Map.of(),
                "Stats", Map.of("consul", consul, "raft", Map.of("term", Long.toString(state.term())), "roster",
                        Map.of("member", self.name())));
    }

    /** The settings by which clients such as Nomad detect features. A port that is off is -1. */
    private Map<String, Object> debugConfig(String node, boolean isServer) {
        Map<String, Object> config = new TreeMap<>(Map.of("Datacenter", datacenter, "PrimaryDatacenter", datacenter,
                "NodeName", node, "NodeID", Wire.uuid(node), "Version", VERSION, "ServerMode", isServer, "ACLsEnabled",
                secured,
                "ConnectEnabled", false, "GRPCPort", -1, "GRPCTLSPort", -1));
        Optional<URI> own = ports.url(Protocol.CONSUL);
        Map.of("HTTP", own.filter(_ -> !ports.hasTls()), "HTTPS", own.filter(_ -> ports.hasTls()), "DNS",
                ports.url(Protocol.DNS)).forEach((name, url) -> {
                    config.put(name + "Port", url.map(URI::getPort).orElse(-1));
                    config.put(name + "Addrs", url.stream().map(at -> "tcp://" + at.getAuthority()).toList());
                });
        return config;
    }

    private static Map<String, Object> token(Caller caller) {
        return Map.of("AccessorID", Objects.toString(caller.token(), ""), "Description", caller.name(), "Local", false);
    }
}
