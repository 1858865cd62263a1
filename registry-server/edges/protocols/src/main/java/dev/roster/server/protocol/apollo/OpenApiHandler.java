package dev.roster.server.protocol.apollo;

import dev.roster.server.admission.CallerQuota;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.WritePriority;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes the open API of Apollo's portal through the call pipeline. */
final class OpenApiHandler implements HttpHandler {

    private static final String NAMESPACES = "envs/*/apps/*/clusters/*/namespaces";
    private static final Operation READ = Operation.read("openapi.read").blocking();
    private static final Operation CREATE = Operation.audited("openapi.create", "config.set-details").blocking();
    private static final Operation EDIT = Operation.audited("openapi.edit", "config.save-draft").blocking();
    private static final Operation PUBLISH = Operation.audited("openapi.publish", "config.publish").blocking();
    private static final Operation ROLL_BACK = Operation.audited("openapi.rollback", "config.rollback")
            .prioritized(WritePriority.INCIDENT).blocking();

    private final CallPipeline gate;
    private final FairCpuExecutor heavy;
    private final @Nullable String environment;

    /** By method and shape of the path. */
    private final Map<String, Route> routes = new HashMap<>();

    private record Route(Operation operation, BiFunction<Caller, OpenApiRequest, Response> work) {}

    OpenApiHandler(CallPipeline gate, OpenApiCalls calls, FairCpuExecutor heavy, @Nullable String environment) {
        this.gate = gate;
        this.heavy = heavy;
        this.environment = environment;
        routes.put("POST apps/*/appnamespaces", new Route(CREATE, calls::createNamespace));
        routes.put("GET " + NAMESPACES, new Route(READ, calls::listNamespaces));
        routes.put("GET " + NAMESPACES + "/*", new Route(READ, calls::getNamespace));
        routes.put("GET " + NAMESPACES + "/*/lock", new Route(READ, calls::getLock));
        routes.put("GET " + NAMESPACES + "/*/items", new Route(READ, calls::listItems));
        routes.put("POST " + NAMESPACES + "/*/items", new Route(EDIT, calls::createItem));
        routes.put("GET " + NAMESPACES + "/*/items/*", new Route(READ, calls::getItem));
        routes.put("PUT " + NAMESPACES + "/*/items/*", new Route(EDIT, calls::updateItem));
        routes.put("DELETE " + NAMESPACES + "/*/items/*", new Route(EDIT, calls::deleteItem));
        routes.put("POST " + NAMESPACES + "/*/releases", new Route(PUBLISH, calls::publish));
        routes.put("GET " + NAMESPACES + "/*/releases/*", new Route(READ, calls::latestRelease));
        routes.put("PUT envs/*/releases/*/rollback", new Route(ROLL_BACK, calls::rollBack));
    }

    @Override
    public void handle(HttpExchange exchange) {
        OpenApiRequest request = OpenApiRequest.of(exchange);
        Route route = routes.get(exchange.method() + " " + request.shape());
        if (route == null) {
            Responses.of(ProblemReport.of(ProblemKind.NOT_FOUND, "Of the open API, Roster serves namespaces, items and"
                    + " releases. Applications and clusters need not be created")).send(exchange);
            return;
        }
        var _ = gate.call(route.operation, exchange, exchange.credentials(), request::target, caller -> {
            admit(request);
            return inTurn(caller, () -> route.work.apply(caller, request));
        }).exceptionally(failure -> Responses.of(gate.problem(failure))).thenAccept(reply -> reply.send(exchange));
    }

    private void admit(OpenApiRequest request) {
        // The anonymous role would get around access keys.
        if (request.exchange().credentials() == null) {
            throw new UnauthenticatedException("The open API needs a token in the Authorization header");
        }
        // A portal has one address for all environments: a job for DEV must not publish to production.
        String asked = request.name("envs");
        if (!asked.isEmpty() && !asked.equalsIgnoreCase(environment)) {
            throw new InvalidArgumentException("env", asked,
                    "the value of roster.protocol.apollo.environment, which is "
                            + Objects.requireNonNullElse(environment, "not set"));
        }
    }

    /** Every call parses documents. The audit context is carried over to the executor's thread. */
    private CompletableFuture<Response> inTurn(Caller caller, Supplier<Response> work) {
        Optional<AuditContext.Act> act = AuditContext.current();
        try {
            return CompletableFuture.completedFuture(heavy.call(CallerQuota.holder(caller),
                    () -> act.isPresent() ? AuditContext.during(act.get(), work) : work.get()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(new CancellationException("the member stops"));
        } catch (Exception e) {
            // The pipeline maps every failure to a problem.
            return CompletableFuture.failedFuture(e);
        }
    }
}
