package dev.roster.server.protocol.nacos;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.Tickets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Login, and the status that clients and probes wait for. */
public final class ServerCalls implements Calls {
    static final Operation LOGIN = Operation.read("login");

    private static final Operation STATUS = Operation.read("status").open();

    /** When clients log in again: a full restart voids all tickets, and older clients do not on a denial. */
    private static final int LOGIN_AGAIN_SECONDS = 30;

    /** The version of Nacos whose API is served. */
    private static final String API_VERSION = "3.0.3";

    private final Tickets tickets;
    private final ClusterView cluster;

    public ServerCalls(Tickets tickets, ClusterView cluster) {
        this.tickets = tickets;
        this.cluster = cluster;
    }

    @Override
    public List<Call<Response>> endpoints() {
        List<Call<Response>> calls = new ArrayList<>();
        for (String path : List.of("/v1/auth/login", "/v1/auth/users/login", "/v3/auth/user/login")) {
            calls.add(Call.http("POST", path, LOGIN, (caller, request) -> completedFuture(login(caller, request))));
        }
        Map.of("/v1/console/health", Responses.text("OK"), "/v2/console/health", Responses.result("ok"),
                "/v3/admin/core/state",
                Responses.result("ok"))
                .forEach((path, well) -> {
                    calls.add(status(path + "/liveness", () -> well));
                    calls.add(status(path + "/readiness", () -> ifReady(well)));
                });
        calls.add(status("/v1/ns/operator/metrics", () -> Responses.json(state())));
        calls.add(status("/v2/ns/operator/metrics", () -> Responses.result(state())));
        calls.add(status("/v3/admin/ns/ops/metrics", () -> Responses.result(state())));
        // The path that the maintainer client asks.
        calls.add(status("/v3/admin/core/ops/readiness", () -> ifReady(Responses.result("ok"))));
        calls.add(status("/v1/console/server/state", () -> Responses.json(server())));
        calls.add(status("/v3/admin/core/state", () -> Responses.result(server())));
        return calls;
    }

    private Response login(Caller caller, Request request) {
        String token = switch (caller.means()) {
            // The token is returned as it is, so it keeps its limits and its expiry.
            case TOKEN -> request.fields().text("password");
            case NONE -> "security-is-off";
            case PASSWORD, CERTIFICATE -> tickets.issue(caller);
        };
        return Responses.json(Json.object().put("accessToken", token).put("tokenTtl", LOGIN_AGAIN_SECONDS)
                .put("globalAdmin", caller.may(Role.ADMIN, AccessScope.EVERYWHERE)).put("username", caller.name()))
                .withHeader("Cache-Control", "no-store");
    }

    private Response ifReady(Response well) {
        if (!cluster.state().isReady()) {
            throw new ProblemException(ProblemReport.of(ProblemKind.NO_LEADER, "This member is not ready"));
        }
        return well;
    }

    private Map<String, String> server() {
        String mode = cluster.state().members().size() > 1 ? "cluster" : "standalone";
        return Map.of("version", API_VERSION, "server", "Roster", "startup_mode", mode, "standalone_mode", mode);
    }

    private Map<String, String> state() {
        return Map.of("status", cluster.state().isReady() ? "UP" : "DOWN");
    }

    private static Call<Response> status(String path, Supplier<Response> reply) {
        return Call.http("GET", path, STATUS, (_, _) -> completedFuture(reply.get()));
    }
}
