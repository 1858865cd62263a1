package dev.roster.server.protocol.etcd.v2;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.Ids;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Runs requests other than those for keys through the call pipeline, on threads that may block, and responds. */
final class Calls {

    static final String CLUSTER_ID = "X-Etcd-Cluster-Id";

    private final CallPipeline gate;
    private final ClusterView cluster;

    Calls(CallPipeline gate, ClusterView cluster) {
        this.gate = gate;
        this.cluster = cluster;
    }

    static String clusterId(ClusterView.ClusterState state) {
        return Long.toHexString(Ids.cluster(state));
    }

    /** Returns an audited operation that requires an admin. */
    static Operation administration(String name, String action) {
        return Operation.audited(name, action).needs(Role.ADMIN);
    }

    /** Returns whether the request has one of these methods, and responds with 405 if not. */
    static boolean allows(HttpExchange exchange, String... methods) {
        boolean allowed = List.of(methods).contains(exchange.method());
        if (!allowed) {
            Responses.text(405, "Method Not Allowed\n").withHeaders(Map.of("Allow", String.join(",", methods)))
                    .send(exchange);
        }
        return allowed;
    }

    void answer(HttpExchange exchange, Operation operation, Function<Caller, Response> work) {
        answer(exchange, operation, Map.of(), work);
    }

    /**
     * @param target the member, user or role that the request names, if any, under its field name in the audit log
     */
    void answer(HttpExchange exchange, Operation operation, Map<String, String> target,
            Function<Caller, Response> work) {
        // As in etcd, wrong credentials do no harm where none are needed.
        Credentials credentials = operation.isOpen() ? null : exchange.credentials();
        var _ = gate
                .call(operation.blocking(), exchange, credentials, () -> target,
                        caller -> completedFuture(work.apply(caller)))
                .exceptionally(failure -> HttpError.of(failure, String.join("", target.values()), gate).reply())
                .thenAccept(reply -> reply.withHeaders(Map.of(CLUSTER_ID, clusterId(cluster.state()))).send(exchange));
    }
}
