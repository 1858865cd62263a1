package dev.roster.server.protocol.nacos;

import dev.roster.server.protocol.Operation;
import dev.roster.server.security.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * One kind of request, and what answers it.
 *
 * @param <A> the answer: the fields of a response of gRPC, or a {@link Reply}
 * @param name the type of a request of gRPC, or method and path
 * @param response the type of the response of gRPC, empty for HTTP
 * @param operation what the gate takes a request for
 * @param tenant finds the tenant in a request
 * @param work runs on the thread of the connection, unless the operation is blocking
 */
public record Call<A>(String name, String response, Function<Fields, Operation> operation,
        Function<Fields, String> tenant,
        BiFunction<Caller, Request, CompletableFuture<A>> work) {

    /** Makes one of gRPC. The work gives a new object, to which the result code is added. */
    public static Call<ObjectNode> rpc(String request, String response, Operation operation,
            BiFunction<Caller, Request, CompletableFuture<ObjectNode>> work) {
        return new Call<>(request, response, _ -> operation, Call::usualTenant, work);
    }

    /** Makes one of HTTP, for a path below {@code /nacos}. The future of a lasting one is cancelled when its client goes. */
    public static Call<Reply> http(String method, String path, Operation operation,
            BiFunction<Caller, Request, CompletableFuture<Reply>> work) {
        return new Call<>(method + ' ' + path, "", _ -> operation, Call::usualTenant, work);
    }

    /** Returns the same for requests that have their tenant in an unusual place. */
    public Call<A> withTenant(Function<Fields, String> other) {
        return new Call<>(name, response, operation, other, work);
    }

    /** Returns the same for requests that say by a field what they do. */
    public Call<A> withOperation(Function<Fields, Operation> other) {
        return new Call<>(name, response, other, tenant, work);
    }

    private static String usualTenant(Fields fields) {
        return fields.text("namespaceId", fields.text("tenant", fields.text("namespace")));
    }
}
