package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** {@code /health}, {@code /version} and {@code /metrics}, which probes and tools of both versions ask without credentials. */
final class ProbeHandler {

    private static final Operation HEALTH = Operation.read("health").open();
    private static final Operation VERSION = Operation.read("version").open();
    private static final Operation METRICS = Operation.read("metrics").open();

    /** A member that takes longer to hear from a majority is of no use to clients, who give up after 5 seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    private final NodeTree tree;
    private final ClusterView cluster;
    private final Calls calls;

    ProbeHandler(NodeTree tree, ClusterView cluster, Calls calls) {
        this.tree = tree;
        this.cluster = cluster;
        this.calls = calls;
    }

    void health(HttpExchange exchange) {
        if (Calls.allows(exchange, "GET")) {
            calls.answer(exchange, HEALTH,
                    _ -> isHealthy()
                            ? Responses.text(200, "{\"health\":\"true\"}")
                            : Responses.text(503, "{\"health\":\"false\"}\n"));
        }
    }

    void version(HttpExchange exchange) {
        if (Calls.allows(exchange, "GET")) {
            calls.answer(exchange, VERSION,
                    _ -> Responses.json(200,
                            Json.object().put("etcdserver", EtcdMembers.VERSION).put("etcdcluster", "3.4.0")));
        }
    }

    /** Only what alerts on the leader and {@code etcdctl check datascale} read. Roster's own metrics are on its own port. */
    void metrics(HttpExchange exchange) {
        if (Calls.allows(exchange, "GET")) {
            calls.answer(exchange, METRICS, _ -> {
                ClusterView.ClusterState state = cluster.state();
                return Response.of(200, "text/plain; version=0.0.4; charset=utf-8",
                        gauge("etcd_server_has_leader", state.leader() == null ? 0 : 1)
                                + gauge("etcd_server_is_leader", state.isLedByMember() ? 1 : 0)
                                + residentBytes().map(bytes -> gauge("process_resident_memory_bytes", bytes))
                                        .orElse(""));
            });
        }
    }

    private boolean isHealthy() {
        return cluster.state().isReady()
                && tree.confirmedIndex().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .handle((_, failure) -> failure == null).join();
    }

    private static String gauge(String name, long value) {
        return "# TYPE " + name + " gauge\n" + name + " " + value + "\n";
    }

    /** Empty on other systems than Linux. */
    private static Optional<Long> residentBytes() {
        try {
            return RESIDENT.matcher(Files.readString(Path.of("/proc/self/status"))).results().findFirst()
                    .map(found -> Long.parseLong(found.group(1)) * 1024);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
