package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.kv.ReadBudget;
import dev.roster.server.protocol.Operation;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call of etcd's API, for gRPC and the gateway alike. Failures of its handler are mapped by {@link Statuses}.
 *
 * {@snippet :
 * Call.named("etcdserverpb.KV/Put", PutRequest.getDefaultInstance()).at("kv/put").unary(PUT, this::put)
 * }
 *
 * @param <Q> its request
 */
public sealed interface Call<Q extends Message> {

    /** Returns its names and request type. */
    Signature<Q> signature();

    /**
     * Begins a definition.
     *
     * @param name service and method, as in gRPC's path
     * @param prototype any instance of the request
     */
    static <Q extends Message> Signature<Q> named(String name, Q prototype) {
        return new Signature<>(name, prototype, List.of(), _ -> Map.of(), null);
    }

    /**
     * The names and request type of a call.
     *
     * @param paths of the gateway, below {@code /v3/}
     * @param target what an entry of the audit log names
     * @param credentials finds them in the request; null if they come in headers
     */
    record Signature<Q extends Message>(String name, Q prototype, List<String> paths,
            Function<Q, Map<String, String>> target, @Nullable Function<Q, Credentials> credentials) {

        /** Returns a copy with paths of the gateway. */
        public Signature<Q> at(String... gatewayPaths) {
            return new Signature<>(name, prototype, List.of(gatewayPaths), target, credentials);
        }

        /** Returns a copy with a target for the audit log. */
        public Signature<Q> about(Function<Q, Map<String, String>> auditTarget) {
            return new Signature<>(name, prototype, paths, auditTarget, credentials);
        }

        /** Returns a copy for a call whose request contains the credentials. */
        public Signature<Q> signingIn(Function<Q, Credentials> found) {
            return new Signature<>(name, prototype, paths, target, found);
        }

        /** Defines a call with one response. */
        public Call<Q> unary(Operation operation, Handler<Q> handler) {
            return unary(_ -> operation, handler);
        }

        /** Defines a call with one response, whose request decides what kind of operation it is. */
        public Call<Q> unary(Function<Q, Operation> operation, Handler<Q> handler) {
            return budgeted(operation, (caller, request, _) -> handler.answer(caller, request));
        }

        /** Defines a call with one response, which waits for memory if it is large. */
        public Call<Q> budgeted(Function<Q, Operation> operation, BudgetedHandler<Q> handler) {
            return new Unary<>(this, operation, handler);
        }

        /** Defines a call with one response, whose handler has a thread of its own and may wait. */
        public Call<Q> blocking(Operation operation, BiFunction<Caller, Q, Message> handler) {
            return blocking(_ -> operation, handler);
        }

        /** Defines a blocking call whose request decides what kind of operation it is. */
        public Call<Q> blocking(Function<Q, Operation> operation, BiFunction<Caller, Q, Message> handler) {
            return unary(operation.andThen(Operation::blocking),
                    (caller, request) -> CompletableFuture.completedFuture(handler.apply(caller, request)));
        }

        /** Defines a call with one request and many responses, whose source has a thread of its own. */
        public Call<Q> download(Operation operation, Source<Q> source) {
            return new Download<>(this, operation.lasting().blocking(), source);
        }

        /** Defines a call with any number of requests and responses. */
        public Streaming<Q> stream(Operation operation, BiFunction<Caller, Responses, StreamHandler<Q>> opener) {
            return new Streaming<>(this, operation.lasting(), opener, null, false);
        }
    }

    /** Handles a request. It runs on the connection's thread, so it must not block. */
    @FunctionalInterface
    interface Handler<Q> {

        /** Returns the future response. For a lasting operation it is cancelled when the client disconnects. */
        CompletableFuture<Message> answer(Caller caller, Q request);
    }

    /** A {@link Handler} that reserves memory for its response. */
    @FunctionalInterface
    interface BudgetedHandler<Q> {

        /** Returns the future response. If that fails with what the budget has thrown, this is called again later. */
        CompletableFuture<Message> answer(Caller caller, Q request, ReadBudget budget);
    }

    /** Makes the responses of a download, which ends when it returns. */
    @FunctionalInterface
    interface Source<Q> {

        /**
         * Sends all responses.
         *
         * @param client blocks until the client is ready for more; throws
         *     {@link java.util.concurrent.CancellationException} once the call is over
         */
        void send(Caller caller, Q request, Consumer<Message> client);
    }

    /** One request, one response. */
    record Unary<Q extends Message>(Signature<Q> signature, Function<Q, Operation> operation,
            BudgetedHandler<Q> handler)
            implements
                Call<Q> {}

    /** One request, and as many responses as its source makes. */
    record Download<Q extends Message>(Signature<Q> signature, Operation operation, Source<Q> source)
            implements
                Call<Q> {}

    /**
     * Requests and responses in any order.
     *
     * @param refusal the response to each request of an unauthenticated caller; null to report that by the call's
     *     status
     * @param renewsOnly whether it only renews leases, for which an expired ticket is enough
     */
    record Streaming<Q extends Message>(Signature<Q> signature, Operation operation,
            BiFunction<Caller, Responses, StreamHandler<Q>> opener, @Nullable Function<Status, Message> refusal,
            boolean renewsOnly)
            implements
                Call<Q> {

        /** Returns a copy for clients that learn from a response, not from the status, that they have to sign in. */
        public Streaming<Q> refusingWith(Function<Status, Message> response) {
            return new Streaming<>(signature, operation, opener, response, renewsOnly);
        }

        /** Returns a copy for a call that only renews leases. */
        public Streaming<Q> asRenewal() {
            return new Streaming<>(signature, operation, opener, refusal, true);
        }
    }
}
