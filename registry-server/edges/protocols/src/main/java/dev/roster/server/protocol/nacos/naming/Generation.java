package dev.roster.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** The generations of the open API for naming, which mostly differ in path and envelope. */
enum Generation {
    V1("/v1/ns"), V2("/v2/ns"), V3_ADMIN("/v3/admin/ns"), V3_CLIENT("/v3/client/ns");

    /** The generations that include management calls. */
    static final Set<Generation> FULL = Set.of(V1, V2, V3_ADMIN);

    private final String root;

    Generation(String root) {
        this.root = root;
    }

    /** Returns a call that responds with data. */
    Call<Response> call(String method, String path, Operation operation,
            BiFunction<Caller, Request, CompletableFuture<?>> work) {
        return Call.http(method, root + path, operation,
                (caller, request) -> work.apply(caller, request)
                        .thenApply(data -> this == V1 ? Responses.json(data) : Responses.result(data)));
    }

    /** Returns a call that responds only with "ok". */
    Call<Response> change(String method, String path, Operation operation, BiConsumer<Caller, Request> work) {
        return Call.http(method, root + path, operation, (caller, request) -> {
            work.accept(caller, request);
            return completedFuture(this == V1 ? Responses.text("ok") : Responses.result("ok"));
        });
    }
}
