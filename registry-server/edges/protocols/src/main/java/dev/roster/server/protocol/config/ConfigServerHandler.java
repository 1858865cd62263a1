package dev.roster.server.protocol.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.config.ResponseCache.Answer;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;

/** Routes requests at the Spring Cloud Config port through the call pipeline, and sends the responses. */
public final class ConfigServerHandler implements HttpHandler {

    private static final int MAX_SECRET_BYTES = 64 * 1024;
    /** These clients fetch only when they start or are refreshed. */
    private static final Duration LISTED = Duration.ofDays(1);

    private static final Operation ENCRYPT = Operation.read("encrypt").needs(Role.EDITOR).blocking();
    private static final Operation KEY_STATUS = Operation.read("encrypt.status");
    private static final Operation HEALTH = Operation.read("health").open();
    private static final Pattern WITH_KEY = Pattern.compile("/(encrypt|decrypt)/[^/]+/[^/]+");

    private final CallPipeline gate;
    private final ResponseCache answers;
    private final @Nullable CipherKey key;
    private final InstantSource clock;

    /** An error in Spring Boot's format. */
    record ErrorResponse(String timestamp, int status, String error, String message, String path) {}

    /** The work of a call, which may block if its operation is blocking. */
    private interface Work<T> {
        T run(Caller caller) throws Exception;
    }

    /**
     * Creates the handler.
     *
     * @param key null if none is set
     */
    public ConfigServerHandler(CallPipeline gate, ResponseCache answers, @Nullable CipherKey key, InstantSource clock) {
        this.gate = gate;
        this.answers = answers;
        this.key = key;
        this.clock = clock;
    }

    @Override
    public void handle(HttpExchange exchange) {
        try {
            switch (exchange.method()) {
                case "GET", "HEAD" -> get(exchange);
                case "POST" -> post(exchange);
                default -> throw onlyReads();
            }
        } catch (ProblemException e) {
            refuse(exchange, e.report());
        }
    }

    private void get(HttpExchange exchange) {
        switch (exchange.path()) {
            case "/actuator/health" -> call(exchange, HEALTH, _ -> answers.isReady(),
                    up -> json(up ? 200 : 503, Map.of("status", up ? "UP" : "OUT_OF_SERVICE")).send(exchange));
            case "/encrypt/status" -> call(exchange, KEY_STATUS, _ -> requireKey(),
                    _ -> json(200, Map.of("status", "OK")).send(exchange));
            case "/key" -> throw notFound("Roster does not expose the key; encrypt by POST /encrypt");
            default -> {
                ConfigRequest request = ConfigRequest.of(exchange.path(), decoded("query", exchange::query),
                        header(exchange, "Accept"));
                call(exchange, request.form().operation(),
                        caller -> delivered(caller, request, answers.get(caller, request)),
                        answer -> send(exchange, request, answer));
            }
        }
    }

    private Answer delivered(Caller caller, ConfigRequest request, Answer answer) {
        ProtocolReads.Recorder reads = gate.reads(caller).declaring(String.join(",", request.query().applications()),
                null);
        answer.served().forEach(
                (item, version) -> reads.read(item.place(), new ProtocolReads.Version(version, false, ""), LISTED));
        return answer;
    }

    private void post(HttpExchange exchange) {
        Matcher named = WITH_KEY.matcher(exchange.path());
        switch (named.matches() ? "/" + named.group(1) : exchange.path()) {
            case "/encrypt" ->
                call(exchange, ENCRYPT, caller -> encrypt(caller, exchange), text -> exchange.respondText(200, text));
            case "/decrypt" ->
                throw notFound("Roster decrypts values only within the configuration that a caller may read");
            case "/monitor" -> throw notFound(
                    "Roster sends nothing to Spring Cloud Bus; point the webhook at the Git source of the namespace");
            default -> throw onlyReads();
        }
    }

    private String encrypt(Caller caller, HttpExchange exchange) {
        caller.requireSomewhere(Role.EDITOR, gate.namespace(), Kind.ITEMS);
        int bytes = exchange.body().length;
        if (bytes == 0 || bytes > MAX_SECRET_BYTES) {
            throw ProblemException.invalidArgument("body", bytes + " bytes", "1 to " + MAX_SECRET_BYTES + " bytes");
        }
        String body = new String(exchange.body(), UTF_8);
        boolean form = header(exchange, "Content-Type").startsWith("application/x-www-form-urlencoded");
        return requireKey().encrypt(form ? decoded("body", () -> URLDecoder.decode(body, UTF_8)) : body);
    }

    private CipherKey requireKey() {
        if (key == null) {
            throw notFound("There is no key: set roster.protocol.config.encrypt-key");
        }
        return key;
    }

    private <T> void call(HttpExchange exchange, Operation operation, Work<T> work, Consumer<T> send) {
        var _ = gate.call(operation, exchange, credentials(exchange), caller -> outcome(work, caller))
                .whenComplete((result, failure) -> {
                    if (failure == null) {
                        send.accept(result);
                    } else {
                        refuse(exchange, gate.problem(failure));
                    }
                });
    }

    private static <T> CompletableFuture<T> outcome(Work<T> work, Caller caller) {
        try {
            return CompletableFuture.completedFuture(work.run(caller));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(new CancellationException("the member stops"));
        } catch (Exception e) {
            // The pipeline maps every failure to a problem.
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The client's property {@code token} has a header of its own. */
    private static @Nullable Credentials credentials(HttpExchange exchange) {
        Credentials usual = exchange.credentials();
        String token = header(exchange, "X-Config-Token");
        return usual == null && !token.isEmpty() ? new Credentials.Bearer(token) : usual;
    }

    private static void send(HttpExchange exchange, ConfigRequest request, Answer answer) {
        Map<String, String> headers = new HashMap<>(
                Map.of("Content-Type", request.form().mediaType(), "Cache-Control", "no-store",
                        "X-Content-Type-Options", "nosniff"));
        String tag = answer.tag();
        if (tag != null) {
            headers.put("ETag", tag);
        }
        boolean known = tag != null && header(exchange, "If-None-Match").contains(tag);
        exchange.respond(known ? 304 : 200, headers, known ? new byte[0] : answer.body());
    }

    private void refuse(HttpExchange exchange, ProblemReport problem) {
        int status = problem.kind().status();
        String given = problem.violations().stream().filter(violation -> violation.value() != null)
                .map(violation -> " (" + violation.field() + " is '" + violation.value() + "')")
                .collect(Collectors.joining());
        Response response = json(status, new ErrorResponse(clock.instant().toString(), status,
                HttpStatus.valueOf(status).getReasonPhrase(), problem.detail() + given, exchange.rawPath()))
                .withHeaders(problem.headers()).withRetryAfter(problem);
        (status == 401 ? response.withHeader("WWW-Authenticate", "Basic realm=\"Roster\"") : response).send(exchange);
    }

    private static Response json(int status, Object body) {
        return Response.of(status, "application/json", JsonMapper.shared().writeValueAsBytes(body));
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.header(name), "");
    }

    private static <T> T decoded(String field, Supplier<T> decoding) {
        try {
            return decoding.get();
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalidArgument(field, null, "two hexadecimal digits after each percent sign");
        }
    }

    private static ProblemException notFound(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.NOT_FOUND, detail));
    }

    private static ProblemException onlyReads() {
        return new ProblemException(ProblemReport
                .of(ProblemKind.METHOD_NOT_ALLOWED,
                        "This endpoint is read-only; publish by Roster's API or by Git")
                .withHeader("Allow", "GET, HEAD"));
    }
}
