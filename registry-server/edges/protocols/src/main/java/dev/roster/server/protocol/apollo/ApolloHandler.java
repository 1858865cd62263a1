package dev.roster.server.protocol.apollo;

import dev.roster.server.admission.CallerQuota;
import dev.roster.server.config.apollo.AccessKeys.AccessKey;
import dev.roster.server.config.apollo.ApolloClient;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.apollo.ApolloConfigs.Config;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.apollo.ConfigResponses.Encoded;
import dev.roster.server.protocol.apollo.ConfigResponses.Query;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Credentials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Routes requests at the Apollo port through the call pipeline, and sends the responses. */
public final class ApolloHandler implements HttpHandler {

    private static final Operation SERVICES = Operation.read("services").open().blocking();
    private static final Operation SIGNATURE = Operation.read("signature").open().blocking();
    private static final Operation READ = Operation.read("configs").blocking();
    private static final Operation POLL = Operation.read("notifications").lasting().blocking();
    private static final Pattern NAMESPACE_PATH = Pattern
            .compile(
                    "/(?<form>configs|configfiles(?:/json|/raw)?)/(?<app>[^/]+)/(?<cluster>[^/]+)/(?<namespace>[^/]+)");
    private static final int MAX_NAME_CHARACTERS = 128;

    /** Longer documents are parsed on the fair CPU executor. */
    private static final int MAX_LIGHT_CHARACTERS = 64 * 1024;

    private final CallPipeline gate;
    private final Signatures signatures;
    private final ApolloConfigs configs;
    private final ConfigResponses responses;
    private final Notifications notifications;
    private final Supplier<Map<String, String>> memberUrls;
    private final FairCpuExecutor heavy;

    record ServiceResponse(String appName, String instanceId, String homepageUrl) {}

    private record Request(HttpExchange exchange, Map<String, List<String>> query) {

        static Request of(HttpExchange exchange) {
            try {
                return new Request(exchange, exchange.query());
            } catch (IllegalArgumentException e) {
                throw ProblemException.invalidArgument("query", null,
                        "two hexadecimal digits after each percent sign");
            }
        }

        String get(String name) {
            return query.getOrDefault(name, List.of("")).getFirst();
        }

        GrayClient gray() {
            return GrayClient.at(get("ip").isEmpty() ? exchange.address() : get("ip"),
                    get("label").isEmpty() ? Map.of() : Map.of("label", get("label")));
        }
    }

    /**
     * Creates the handler.
     *
     * @param memberUrls the client URLs of the members, by id; may block
     */
    public ApolloHandler(CallPipeline gate, Signatures signatures, ApolloConfigs configs, Notifications notifications,
            Supplier<Map<String, String>> memberUrls, FairCpuExecutor heavy) {
        this.gate = gate;
        this.signatures = signatures;
        this.configs = configs;
        this.responses = new ConfigResponses(configs::values);
        this.notifications = notifications;
        this.memberUrls = memberUrls;
        this.heavy = heavy;
    }

    @Override
    public void handle(HttpExchange exchange) {
        try {
            var _ = route(Request.of(exchange)).exceptionally(failure -> Responses.of(gate.problem(failure)))
                    .thenAccept(reply -> reply.send(exchange));
        } catch (ProblemException e) {
            Responses.of(e.report()).send(exchange);
        }
    }

    private CompletableFuture<Response> route(Request request) {
        HttpExchange exchange = request.exchange;
        if (!exchange.method().equals("GET")) {
            throw new ProblemException(ProblemReport.of(ProblemKind.METHOD_NOT_ALLOWED,
                    "This endpoint is read-only; publish by /openapi/v1, or by Roster's console or API")
                    .withHeader("Allow", "GET"));
        }
        Matcher path = NAMESPACE_PATH.matcher(exchange.path());
        if (path.matches()) {
            return call(READ, request, path.group("app"), path.group("cluster"),
                    client -> read(request, client, path.group("form"), path.group("namespace")));
        }
        return switch (exchange.path()) {
            case "/services/config" ->
                gate.call(SERVICES, exchange, null, _ -> CompletableFuture.completedFuture(services()));
            case "/notifications/v2" -> call(POLL, request, request.get("appId"), request.get("cluster"),
                    client -> notifications.poll(exchange, client, request.get("notifications")));
            default ->
                throw notFound("Ask for /services/config, /notifications/v2 or /configs/{appId}/{cluster}/{namespace}");
        };
    }

    /** A signed request passes the pipeline twice: anonymously to find its key, then with that key's token. */
    private CompletableFuture<Response> call(Operation operation, Request request, String app, String cluster,
            Function<ApolloClient, CompletableFuture<Response>> work) {
        requireLength("appId", app, 1);
        requireLength("cluster", cluster, 1);
        requireLength("dataCenter", request.get("dataCenter"), 0);
        HttpExchange exchange = request.exchange;
        boolean signed = Signatures.isSigned(exchange);
        CompletableFuture<Optional<AccessKey>> verified = signed
                ? gate.call(SIGNATURE, exchange, null,
                        _ -> CompletableFuture.completedFuture(signatures.verify(exchange, app)))
                : CompletableFuture.completedFuture(Optional.empty());
        return verified.thenCompose(key -> {
            Credentials credentials = signed ? key.map(AccessKey::token).orElse(null) : exchange.credentials();
            CompletableFuture<Response> reply = gate.call(operation, exchange, credentials,
                    caller -> work
                            .apply(new ApolloClient(caller, app, cluster, request.get("dataCenter"), key.isPresent())));
            exchange.onClose(() -> reply.cancel(false));
            return reply;
        });
    }

    private Response services() {
        return Responses
                .json(memberUrls.get().entrySet().stream().map(member -> new ServiceResponse("APOLLO-CONFIGSERVICE",
                        member.getKey(), member.getValue() + (member.getValue().endsWith("/") ? "" : "/"))).toList());
    }

    private CompletableFuture<Response> read(Request request, ApolloClient client, String form, String namespace) {
        Config config = configs.find(client, namespace, request.gray()).orElseThrow(() -> notFound(
                "No item in " + gate.namespace() + " stands for the namespace " + namespace + " of " + client.app()));
        Query query = new Query(client.app(), config, form);
        Optional<Encoded> known = responses.find(query);
        if (form.equals("configs")
                && known.map(Encoded::releaseKey).orElseGet(config::releaseKey).equals(request.get("releaseKey"))) {
            noteVersions(request, client, config, true);
            return CompletableFuture.completedFuture(Responses.NOT_MODIFIED);
        }
        boolean light = known.isPresent() || config.releases().stream()
                .allMatch(release -> release.content().length() <= MAX_LIGHT_CHARACTERS);
        try {
            Response response = light
                    ? known.map(Encoded::response).orElseGet(() -> responses.get(query))
                    : heavy.call(CallerQuota.holder(client.caller()), () -> responses.get(query));
            noteVersions(request, client, config, false);
            return CompletableFuture.completedFuture(response);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(new CancellationException("the member stops"));
        } catch (Exception e) {
            // The pipeline maps every failure to a problem.
            return CompletableFuture.failedFuture(e);
        }
    }

    private void noteVersions(Request request, ApolloClient client, Config config, boolean reported) {
        ProtocolReads.Recorder reads = gate.reads(client.caller()).declaring(client.app(), request.gray().address());
        config.releases().forEach(release -> reads.read(release.item().place(),
                new ProtocolReads.Version(release.entry().version(), reported, "")));
    }

    private static void requireLength(String field, String value, int least) {
        if (value.length() < least || value.length() > MAX_NAME_CHARACTERS) {
            throw ProblemException.invalidArgument(field, value.length() + " characters",
                    least + " to " + MAX_NAME_CHARACTERS + " characters");
        }
    }

    private static ProblemException notFound(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.NOT_FOUND, detail));
    }
}
