package dev.roster.server.protocol.etcd.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.api.kv.KeyText;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.etcd2.NodeChange;
import dev.roster.server.kv.etcd2.NodeEvent;
import dev.roster.server.kv.etcd2.NodePath;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.kv.etcd2.NodeWatch;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.WritePriority;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code /v2/keys}. */
final class KeysHandler {

    private static final Operation GET = Operation.read("v2.get");
    private static final Operation WATCH = Operation.read("v2.watch").lasting();
    private static final Operation PUT = Operation.write("v2.put", "key.put");
    private static final Operation DELETE = Operation.write("v2.delete", "key.delete")
            .prioritized(WritePriority.INCIDENT);
    private static final Operation DELETE_RECURSIVELY = Operation.audited("v2.delete-recursively", "key.delete-range")
            .needs(Tree.WRITE);

    private final NodeTree tree;
    private final CallPipeline gate;
    private final ClusterView cluster;
    private final StoreCounts counts;
    private final InstantSource clock;
    private final WatchResponse.Encoder encoder = new WatchResponse.Encoder();

    KeysHandler(NodeTree tree, CallPipeline gate, ClusterView cluster, StoreCounts counts, InstantSource clock) {
        this.tree = tree;
        this.gate = gate;
        this.cluster = cluster;
        this.counts = counts;
        this.clock = clock;
    }

    void handle(HttpExchange exchange, String key) {
        if (!Calls.allows(exchange, "HEAD", "GET", "PUT", "POST", "DELETE")) {
            return;
        }
        try {
            CompletableFuture<?> answered = switch (KeyRequestReader.read(exchange, key)) {
                case KeyRequest.Get get -> get(exchange, get);
                case KeyRequest.Write write -> write(exchange, write);
                case KeyRequest.Wait wait -> watch(exchange, wait);
            };
            var _ = answered.whenComplete((_, failure) -> {
                if (failure != null) {
                    refuse(exchange, ProblemTable.unwrap(failure));
                }
            });
        } catch (KeyError | InvalidArgumentException e) {
            refuse(exchange, e);
        }
    }

    private CompletableFuture<?> get(HttpExchange exchange, KeyRequest.Get get) {
        return gate
                .call(GET, exchange, exchange.credentials(),
                        caller -> tree.get(caller, get.path(), get.recursive(), get.quorum()))
                .whenComplete((_, failure) -> counts.countGet(failure))
                .thenAccept(found -> Response.of(200, Responses.JSON, EventJson.of(found.listing(), clock.instant()))
                        .withHeaders(headers(found.index())).send(exchange));
    }

    private CompletableFuture<?> write(HttpExchange exchange, KeyRequest.Write write) {
        NodeChange change = write.change();
        return gate
                .call(operation(change), exchange, exchange.credentials(), () -> target(change.path()),
                        caller -> tree.change(caller, change))
                .whenComplete((_, failure) -> counts.countChange(change.action(), failure))
                .thenAccept(event -> reply(event, write.terse()).withHeaders(headers(event.index())).send(exchange));
    }

    private static Operation operation(NodeChange change) {
        if (change instanceof NodeChange.DeleteNode delete) {
            return delete.recursive() ? DELETE_RECURSIVELY : DELETE;
        }
        return PUT;
    }

    private static Map<String, String> target(NodePath path) {
        return Map.of("tree", Tree.Kind.ETCD_V2.label(), "key",
                path.isRoot() ? "/" : KeyText.of(path.text().getBytes(UTF_8)));
    }

    private static Response reply(NodeEvent event, boolean terse) {
        int status = event.previous() == null ? 201 : 200;
        return terse
                ? Responses.line(status, Json.object().put("action", EventJson.action(event)))
                : Response.of(status, Responses.JSON, EventJson.of(event));
    }

    private CompletableFuture<?> watch(HttpExchange exchange, KeyRequest.Wait wait) {
        WatchResponse answer = new WatchResponse(exchange, wait.stream(), encoder);
        CompletableFuture<Boolean> call = gate.call(WATCH, exchange, exchange.credentials(), caller -> {
            NodeWatch watch = tree.watch(caller, wait.scope(), answer::wake);
            return answer.begin(watch, headers(watch.opened()));
        });
        exchange.onClose(() -> call.cancel(false));
        // After the headers, a failure can only end the body. Clients retry, and then get the error.
        return call.exceptionallyCompose(failure -> answer.hasBegun() ? completedFuture(false) : call)
                .thenRun(exchange::end);
    }

    private Map<String, String> headers(long index) {
        ClusterView.ClusterState state = cluster.state();
        return Map.of("Content-Type", Responses.JSON, Calls.CLUSTER_ID, Calls.clusterId(state), "X-Etcd-Index",
                Long.toString(index),
                "X-Raft-Index", Long.toString(state.revision()), "X-Raft-Term", Long.toString(state.term()));
    }

    private void refuse(HttpExchange exchange, Throwable failure) {
        KeyError error = KeyError.of(failure, gate);
        error.reply().withHeaders(Map.of(Calls.CLUSTER_ID, Calls.clusterId(cluster.state()), "X-Etcd-Index",
                Long.toString(error.index()))).send(exchange);
    }
}
