package dev.roster.server.protocol.nacos;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Credentials;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nacos' HTTP API: routes requests through the call pipeline. */
public final class OpenApi implements HttpHandler {
    /** What all paths begin with. */
    public static final String ROOT = "/nacos";

    /** The only paths with variables. */
    private static final Pattern PROMETHEUS = Pattern.compile("(/prometheus/namespaceId)/([^/]+)(?:/service/([^/]+))?");

    private final CallPipeline gate;
    private final Tenants tenants;
    private final Map<String, Call<Response>> calls;

    public OpenApi(CallPipeline gate, Tenants tenants, List<Calls> parts) {
        this.gate = gate;
        this.tenants = tenants;
        this.calls = parts.stream().flatMap(part -> part.endpoints().stream())
                .collect(Collectors.toMap(Call::name, call -> call));
    }

    @Override
    public void handle(HttpExchange exchange) {
        String whole = exchange.path();
        String path = whole.substring(ROOT.length(), whole.length() - (whole.endsWith("/") ? 1 : 0));
        Matcher variables = PROMETHEUS.matcher(path);
        Map<String, String> ofPath = variables.matches()
                ? Map.of("namespaceId", variables.group(2), "service",
                        Objects.requireNonNullElse(variables.group(3), ""))
                : Map.of();
        Call<Response> call = calls.get(exchange.method() + ' ' + (ofPath.isEmpty() ? path : variables.group(1)));
        if (call == null) {
            notServed(path).send(exchange);
            return;
        }
        var _ = completedFuture(call).thenCompose(_ -> pass(call, exchange, ofPath))
                .exceptionally(failure -> NacosError.reply(failure, gate.problem(failure), !path.startsWith("/v1/")))
                .thenAccept(reply -> reply.send(exchange));
    }

    private Response notServed(String path) {
        String allowed = Stream.of("GET", "POST", "PUT", "PATCH", "DELETE")
                .filter(method -> calls.containsKey(method + ' ' + path))
                .collect(Collectors.joining(", "));
        return allowed.isEmpty()
                ? Responses.text("Roster does not serve this part of Nacos' API").withStatus(404)
                : Responses.text("This path takes " + allowed).withStatus(405).withHeader("Allow", allowed);
    }

    private CompletableFuture<Response> pass(Call<Response> call, HttpExchange exchange, Map<String, String> ofPath) {
        Fields fields = Fields.of(exchange, ofPath);
        Operation operation = call.operation().apply(fields);
        Credentials credentials = operation.equals(ServerCalls.LOGIN)
                ? password(fields)
                : credentials(exchange, fields);
        Request request = new Request(fields, call.tenant().apply(fields), tenants,
                new Request.Source(exchange, null, credentials, exchange::header, ""));
        CompletableFuture<Response> reply = request.pass(gate, operation, caller -> call.work().apply(caller, request));
        if (operation.isLasting()) {
            exchange.onClose(() -> reply.cancel(false));
        }
        return reply;
    }

    private static @Nullable Credentials credentials(HttpExchange exchange, Fields fields) {
        String token = fields.text("accessToken", Objects.requireNonNullElse(exchange.header("accessToken"), ""));
        if (!token.isEmpty()) {
            return new Credentials.Bearer(token);
        }
        return fields.has("password") ? password(fields) : exchange.credentials();
    }

    private static Credentials password(Fields fields) {
        return new Credentials.Password(fields.text("username"), fields.text("password"));
    }
}
