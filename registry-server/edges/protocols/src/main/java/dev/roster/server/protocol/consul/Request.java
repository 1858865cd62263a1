package dev.roster.server.protocol.consul;

import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.instance.AgentChecks;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.security.Credentials;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request to an {@link Endpoint}. A malformed value is rejected with a {@link ConsulError} when it is read. */
public final class Request {

    private static final Pattern DELAY = Pattern.compile("\\d{1,18}");

    private final HttpExchange exchange;
    private final String rest;
    private final Map<String, List<String>> query;

    Request(HttpExchange exchange, String rest) {
        this.exchange = exchange;
        this.rest = rest;
        try {
            this.query = exchange.query();
        } catch (IllegalArgumentException e) {
            // The query is not repeated, since it may hold a token.
            throw new ConsulError(400, "Invalid query, expected two hexadecimal digits after each %");
        }
    }

    /** Returns what follows the endpoint's path, decoded. */
    public String rest() {
        return rest;
    }

    /** Returns the {@link #rest}, and rejects an empty one with this message. */
    public String requireRest(String refusal) {
        if (rest.isEmpty()) {
            throw new ConsulError(400, refusal);
        }
        return rest;
    }

    /** Tells whether the query has a parameter, with any value or none. */
    public boolean has(String name) {
        return query.containsKey(name);
    }

    /** Returns the first value of a parameter, empty if it is absent. */
    public String text(String name) {
        return has(name) ? texts(name).getFirst() : "";
    }

    /** Returns all values of a parameter. */
    public List<String> texts(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** Reads a boolean as Go does. A parameter without a value is true. */
    public boolean flag(String name) {
        return has(name) && switch (text(name)) {
            case "", "1", "t", "T", "true", "True", "TRUE" -> true;
            case "0", "f", "F", "false", "False", "FALSE" -> false;
            default -> throw ConsulError.invalid("value for ?" + name, text(name), "true or false");
        };
    }

    /** Reads an unsigned 64-bit number, 0 if it is absent. */
    public long unsigned(String name) {
        return has(name) ? parseUnsigned(name, text(name)) : 0;
    }

    static long parseUnsigned(String name, String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw ConsulError.invalid(name, text, "a number from 0 to " + Long.toUnsignedString(-1));
        }
    }

    /** Returns whether the client accepts stale data. */
    public boolean isStale() {
        return has("stale");
    }

    /** Returns whether the client asks for a linearizable read. */
    public boolean isConsistent() {
        return has("consistent");
    }

    /** Returns the body, empty if there is none. */
    public byte[] body() {
        return exchange.body();
    }

    /** Reads the object in the body. */
    public Fields json() {
        return Fields.parse(body());
    }

    /** Returns the first header of a name, null if there is none. */
    public @Nullable String header(String name) {
        return exchange.header(name);
    }

    /** Returns the IP address of the connection. */
    public String address() {
        return exchange.address();
    }

    /** Returns the host that Roster's agent has named, null if the client calls without one. */
    public @Nullable String agentHost() {
        String host = header(AgentChecks.HOST_HEADER);
        if (host != null && !ForeignNames.isHost(host)) {
            throw ConsulError.invalid(AgentChecks.HOST_HEADER, host, "an IP address or a host name");
        }
        return host;
    }

    /** Returns for how long Roster's agent has queued the request, zero if it has not. */
    public Duration delay() {
        String millis = Objects.requireNonNullElse(header(AgentChecks.DELAY_HEADER), "0");
        if (!DELAY.matcher(millis).matches()) {
            throw ConsulError.invalid(AgentChecks.DELAY_HEADER, millis, "a number of milliseconds");
        }
        return Duration.ofMillis(Long.parseLong(millis));
    }

    /** Returns the name of the client's node. */
    public String node() {
        return ConsulTraits.nodeOf(Objects.requireNonNullElse(agentHost(), address()));
    }

    /** Returns the index that the client has seen, 0 for none. Spring Cloud Consul sends -1 for that. */
    long index() {
        return text("index").isEmpty() || text("index").equals("-1") ? 0 : unsigned("index");
    }

    public boolean mayWait() {
        return index() != 0 || !text("hash").isEmpty();
    }

    /** Returns the path and query as a cache key, without the token and the blocking parameters. */
    Object cacheKey() {
        Map<String, List<String>> parameters = new HashMap<>(query);
        parameters.keySet().removeAll(Set.of("index", "hash", "wait", "token"));
        return List.of(exchange.rawPath(), parameters);
    }

    ScheduledExecutorService timer() {
        return exchange.executor();
    }

    /** Looks for a token in Consul's order. */
    @Nullable
    Credentials credentials() {
        String token = text("token").isEmpty() ? header("X-Consul-Token") : text("token");
        return token == null || token.isBlank() ? exchange.credentials() : new Credentials.Bearer(token.strip());
    }
}
