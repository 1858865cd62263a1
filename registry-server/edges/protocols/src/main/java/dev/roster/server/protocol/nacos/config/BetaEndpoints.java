package dev.roster.server.protocol.nacos.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.nacos.NacosBetas;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import dev.roster.server.security.WritePriority;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Reads and stops betas in the open API. Thread-safe. */
final class BetaEndpoints {
    static final Operation STOP = Operation.audited("config.stop-beta", "config.gray-release-action")
            .prioritized(WritePriority.INCIDENT).blocking();

    private static final String V3 = "/v3/admin/cs/config/beta";

    private final Configs configs;
    private final NacosBetas betas;

    BetaEndpoints(Configs configs, NacosBetas betas) {
        this.configs = configs;
        this.betas = betas;
    }

    List<Call<Response>> calls() {
        return List.of(Call.http("GET", V3, Configs.GET, this::getV3),
                Call.http("DELETE", V3, STOP, (caller, request) -> stop(caller, request, Responses.result(true))));
    }

    CompletableFuture<Response> getV1(Caller caller, Request request) {
        return find(caller, request).thenApply(beta -> v1(beta.orElse(null)));
    }

    CompletableFuture<Response> stopV1(Caller caller, Request request) {
        return stop(caller, request, v1(true));
    }

    private CompletableFuture<Response> getV3(Caller caller, Request request) {
        return find(caller, request).thenApply(beta -> Responses.result(beta.orElseThrow(
                () -> new NacosError(ProblemKind.NOT_FOUND, ConfigEndpoints.NOT_FOUND, "No beta is running"))));
    }

    private CompletableFuture<Optional<ObjectNode>> find(Caller caller, Request request) {
        NacosName name = Configs.nameOfAnyVariant(request.fields());
        return configs.read(caller, request, GrayClient.UNKNOWN,
                reading -> reading.find(name).flatMap(current -> betas.find(caller, current)).map(beta -> {
                    String addresses = String.join(",", beta.addresses());
                    ObjectNode rule = Json.object().put("type", "beta").put("version", "1.0.0").put("expr", addresses)
                            .put("priority", Integer.MAX_VALUE);
                    return ConfigEndpoints.describe(request, beta.document()).put("betaIps", addresses)
                            .put("grayName", "beta").put("grayRule", rule.toString())
                            .setAll(configs.answer(reading, beta.document()));
                }));
    }

    /** Stops it on the call's own thread, which has the audit context. */
    private CompletableFuture<Response> stop(Caller caller, Request request, Response done) {
        NacosName name = Configs.nameOfAnyVariant(request.fields());
        configs.read(caller, request, GrayClient.UNKNOWN, reading -> reading.find(name)).join()
                .ifPresent(current -> betas.stop(caller, current));
        return completedFuture(done);
    }

    private static Response v1(@Nullable Object data) {
        return Responses.json(Json.object().put("code", 200).put("message", "ok").putPOJO("data", data));
    }
}
