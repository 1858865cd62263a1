package dev.roster.server.protocol.consul;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One method at one path.
 *
 * @param path if it ends with a slash, also all below it: see {@link Request#rest}
 * @param operation classifies a request for the call pipeline; called on the connection's thread
 * @param target the target of a request in the audit log
 * @param work produces the response
 */
public record Endpoint(String method, String path, Function<Request, Operation> operation,
        Function<Request, Map<String, String>> target, BiFunction<Caller, Request, CompletableFuture<Response>> work) {

    /** Returns one whose work has a thread of its own, and may block. */
    public static Endpoint of(String method, String path, Operation operation,
            BiFunction<Caller, Request, Response> work) {
        return async(method, path, operation.blocking(), work.andThen(CompletableFuture::completedFuture));
    }

    /** Returns one whose work must not block. */
    public static Endpoint async(String method, String path, Operation operation,
            BiFunction<Caller, Request, CompletableFuture<Response>> work) {
        return new Endpoint(method, path, _ -> operation, _ -> Map.of(), work);
    }

    /** Returns a copy with a {@link #target}, which must not throw. */
    public Endpoint about(Function<Request, Map<String, String>> named) {
        return new Endpoint(method, path, operation, named, work);
    }
}
