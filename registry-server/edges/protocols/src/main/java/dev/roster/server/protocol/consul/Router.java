package dev.roster.server.protocol.consul;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.protocol.port.Routes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Routes requests through the call pipeline to their endpoints, checks common parameters, and sends responses. */
public final class Router {

    private final CallPipeline gate;
    private final String datacenter;

    /** Creates a router for the only datacenter. */
    public Router(CallPipeline gate, String datacenter) {
        this.gate = gate;
        this.datacenter = datacenter;
    }

    public String datacenter() {
        return datacenter;
    }

    /** Returns the namespace in which Consul's clients work. */
    public NamespaceName namespace() {
        return gate.namespace();
    }

    /** Returns the routes for endpoints on Consul's port. All methods of a path must be passed in one call. */
    public Routes routes(List<Endpoint> endpoints) {
        Map<String, HttpHandler> handlers = new HashMap<>();
        endpoints.stream().collect(Collectors.groupingBy(Endpoint::path))
                .forEach((path, methods) -> handlers.put(path, exchange -> route(exchange, path, methods)));
        return new Routes(Protocol.CONSUL, List.of(), handlers);
    }

    private void route(HttpExchange exchange, String path, List<Endpoint> methods) {
        String rest = exchange.path().substring(Math.min(path.length(), exchange.path().length()));
        if (!rest.isEmpty() && !path.endsWith("/")) {
            exchange.respondText(404, "Invalid URL path: nothing is below " + path);
            return;
        }
        try {
            methods.stream().filter(endpoint -> endpoint.method().equals(exchange.method())).findFirst()
                    .ifPresentOrElse(
                            endpoint -> call(exchange, endpoint, new Request(exchange, rest)),
                            () -> tellMethods(exchange, methods));
        } catch (ConsulError e) {
            ConsulError.replyTo(e, gate).send(exchange);
        }
    }

    private static void tellMethods(HttpExchange exchange, List<Endpoint> methods) {
        Response reply = exchange.method().equals("OPTIONS")
                ? Responses.EMPTY
                : Responses.text(405, "method " + exchange.method() + " not allowed");
        reply.withHeader("Allow", "OPTIONS," + methods.stream().map(Endpoint::method).collect(Collectors.joining(",")))
                .send(exchange);
    }

    private void call(HttpExchange exchange, Endpoint endpoint, Request request) {
        Operation operation = endpoint.operation().apply(request);
        boolean waits = operation.trace() == Operation.Trace.READ && request.mayWait();
        CompletableFuture<Response> call = gate.call(waits ? operation.lasting() : operation, exchange,
                request.credentials(),
                () -> endpoint.target().apply(request), caller -> endpoint.work().apply(caller, checked(request)));
        if (waits) {
            exchange.onClose(() -> call.cancel(false));
        }
        var _ = call.thenApply(reply -> request.has("pretty") ? Responses.pretty(reply) : reply)
                .exceptionally(failure -> ConsulError.replyTo(failure, gate)).thenAccept(reply -> reply.send(exchange));
    }

    private Request checked(Request request) {
        if (!request.text("dc").isEmpty() && !request.text("dc").equals(datacenter)) {
            throw new ConsulError(500, "No path to datacenter: there is only " + datacenter);
        }
        if (request.isStale() && request.isConsistent()) {
            throw new ConsulError(400, "Cannot specify ?stale with ?consistent, conflicting semantics.");
        }
        return request;
    }
}
