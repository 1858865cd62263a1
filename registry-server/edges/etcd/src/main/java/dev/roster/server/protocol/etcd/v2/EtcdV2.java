package dev.roster.server.protocol.etcd.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.etcd.EtcdAuthentication;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.etcd.EtcdRoles;
import dev.roster.server.protocol.etcd.EtcdUsers;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.protocol.port.Routes;
import java.net.URLEncoder;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The routes of etcd's API v2. */
public final class EtcdV2 {

    private final KeysHandler keys;
    private final MembersHandler members;
    private final RolesHandler roles;
    private final UsersHandler users;
    private final StatsHandler stats;
    private final ProbeHandler probes;

    public EtcdV2(CallPipeline gate, NodeTree tree, ClusterView cluster, EtcdMembers members, EtcdUsers users,
            EtcdRoles roles, EtcdAuthentication authentication, InstantSource clock) {
        Calls calls = new Calls(gate, cluster);
        StoreCounts counts = new StoreCounts();
        this.keys = new KeysHandler(tree, gate, cluster, counts, clock);
        this.members = new MembersHandler(members, calls);
        this.roles = new RolesHandler(roles, calls);
        this.users = new UsersHandler(authentication, users, this.roles, calls);
        this.stats = new StatsHandler(tree, counts, cluster, calls, clock);
        this.probes = new ProbeHandler(tree, cluster, calls);
    }

    /** Returns what it serves on etcd's port. */
    public Routes routes() {
        return new Routes(Protocol.ETCD, List.of(), Map.ofEntries(
                below("/v2/keys", keys::handle),
                below("/v2/members", members::handle),
                below("/v2/auth/users", users::handle),
                below("/v2/auth/roles", roles::handle),
                exactly("/v2/auth/enable", users::enable),
                exactly("/v2/machines", members::machines),
                exactly("/v2/stats/store", stats::store),
                exactly("/v2/stats/self", stats::self),
                exactly("/v2/stats/leader", stats::leader),
                exactly("/health", probes::health),
                below("/livez", probes::live),
                below("/readyz", probes::ready),
                exactly("/version", probes::version),
                exactly("/metrics", probes::metrics)));
    }

    /** Checks for a new term, so that the statistics can report when it began. */
    public void noteLeader() {
        stats.noteTerm();
    }

    private static Map.Entry<String, HttpHandler> exactly(String path, HttpHandler handler) {
        return Map.entry(path, exchange -> {
            if (exchange.path().equals(path)) {
                handler.handle(exchange);
            } else {
                exchange.respondText(404, "404 page not found\n");
            }
        });
    }

    /** The handler is given the rest of the path, without a slash at either end. */
    private static Map.Entry<String, HttpHandler> below(String path, BiConsumer<HttpExchange, String> handler) {
        return Map.entry(path, exchange -> {
            String clean = cleaned(exchange.path());
            if (exchange.path().equals(clean) || exchange.path().equals(clean + "/")) {
                handler.accept(exchange, clean.equals(path) ? "" : clean.substring(path.length() + 1));
            } else {
                redirect(exchange, clean.isEmpty() || exchange.path().endsWith("/") ? clean + "/" : clean);
            }
        });
    }

    /** Returns a path without empty names, dots, and a slash at the end. */
    private static String cleaned(String path) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : path.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add("/" + name);
            }
        }
        return String.join("", names);
    }

    private static void redirect(HttpExchange exchange, String path) {
        String encoded = URLEncoder.encode(path, UTF_8).replace("+", "%20").replace("%2F", "/");
        exchange.respond(301,
                Map.of("Location", exchange.rawQuery().isEmpty() ? encoded : encoded + "?" + exchange.rawQuery()),
                new byte[0]);
    }
}
