package dev.roster.server.protocol.nacos;

import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request type and its handler.
 *
 * @param <A> the response: the fields of a gRPC response, or a {@link Response}
 * @param name the gRPC request type, or method and path
 * @param response the gRPC response type, empty for HTTP
 * @param operation classifies a request for the call pipeline
 * @param tenant extracts the tenant from a request
 * @param work runs on the connection's thread, unless the operation is blocking
 */
public record Call<A>(String name, String response, Function<Fields, Operation> operation,
        Function<Fields, String> tenant,
        BiFunction<Caller, Request, CompletableFuture<A>> work) {

    /** Creates a gRPC call. The work returns a new object, to which the result code is added. */
    public static Call<ObjectNode> rpc(String request, String response, Operation operation,
            BiFunction<Caller, Request, CompletableFuture<ObjectNode>> work) {
        return new Call<>(request, response, _ -> operation, Call::usualTenant, work);
    }

    /** Creates an HTTP call below {@code /nacos}. A lasting call's future is cancelled when its client disconnects. */
    public static Call<Response> http(String method, String path, Operation operation,
            BiFunction<Caller, Request, CompletableFuture<Response>> work) {
        return new Call<>(method + ' ' + path, "", _ -> operation, Call::usualTenant, work);
    }

    /** Returns a copy for requests that have their tenant in an unusual place. */
    public Call<A> withTenant(Function<Fields, String> other) {
        return new Call<>(name, response, operation, other, work);
    }

    /** Returns a copy for requests whose operation depends on a field. */
    public Call<A> withOperation(Function<Fields, Operation> other) {
        return new Call<>(name, response, other, tenant, work);
    }

    private static String usualTenant(Fields fields) {
        return fields.text("namespaceId", fields.text("tenant", fields.text("namespace")));
    }
}
