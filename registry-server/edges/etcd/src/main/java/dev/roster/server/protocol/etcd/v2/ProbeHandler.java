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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** The health checks, {@code /version} and {@code /metrics}, which probes and tools of both versions ask without credentials. */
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
                    _ -> (parameters(exchange).contains("serializable=true")
                            ? readsReplica()
                            : isHealthy())
                                    ? Responses.text(200, "{\"health\":\"true\"}")
                                    : Responses.text(503, "{\"health\":\"false\"}\n"));
        }
    }

    void live(HttpExchange exchange, String check) {
        probe(exchange, check, Map.of("serializable_read", this::readsReplica));
    }

    void ready(HttpExchange exchange, String check) {
        probe(exchange, check, Map.of("serializable_read", this::readsReplica, "linearizable_read", this::isHealthy,
                "non_learner", this::isNoLearner));
    }

    private void probe(HttpExchange exchange, String check, Map<String, BooleanSupplier> checks) {
        if (Calls.allows(exchange, "GET")) {
            calls.answer(exchange, HEALTH, _ -> report(checks, check, parameters(exchange)));
        }
    }

    /** Runs the named check, or with an empty name all that the query does not exclude. */
    private static Response report(Map<String, BooleanSupplier> checks, String name, List<String> query) {
        Map<String, BooleanSupplier> chosen = new TreeMap<>(checks);
        if (name.isEmpty()) {
            chosen.keySet().removeIf(check -> query.contains("exclude=" + check));
        } else if (checks.containsKey(name)) {
            chosen.keySet().retainAll(List.of(name));
        } else {
            return Responses.text(404, "404 page not found\n");
        }
        StringBuilder lines = new StringBuilder();
        boolean allPass = true;
        for (var check : chosen.entrySet()) {
            boolean passes = check.getValue().getAsBoolean();
            lines.append(passes ? "[+]" : "[-]").append(check.getKey()).append(passes ? " ok\n" : " failed\n");
            allPass &= passes;
        }
        boolean verbose = query.stream().anyMatch(one -> one.equals("verbose") || one.startsWith("verbose="));
        return allPass
                ? Responses.text(200, (verbose ? lines : "") + "ok\n")
                : Responses.text(503, lines.toString());
    }

    void version(HttpExchange exchange) {
        if (Calls.allows(exchange, "GET")) {
            calls.answer(exchange, VERSION,
                    _ -> Responses.json(200,
                            Json.object().put("etcdserver", EtcdMembers.VERSION)
                                    .put("etcdcluster", EtcdMembers.CLUSTER_VERSION)
                                    .put("storage", EtcdMembers.CLUSTER_VERSION)));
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

    /** Not decoded, so that a malformed one cannot fail a probe. Those that count need no escapes. */
    private static List<String> parameters(HttpExchange exchange) {
        return List.of(exchange.rawQuery().split("&", -1));
    }

    /** Needs no leader, so that a liveness probe does not restart members after quorum loss. */
    private boolean readsReplica() {
        return tree.index() >= 0;
    }

    /** Unlike a learner of etcd, a read replica serves all requests, so it passes. */
    private boolean isNoLearner() {
        ClusterView.ClusterState state = cluster.state();
        return state.members().stream()
                .anyMatch(one -> one.id().equals(state.member()) && (one.voter() || one.replica()));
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
