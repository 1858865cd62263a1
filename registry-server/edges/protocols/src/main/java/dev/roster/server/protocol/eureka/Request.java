package dev.roster.server.protocol.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.protocol.port.HttpExchange;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A request below {@code /eureka} or {@code /eureka/v2}.
 *
 * @param segments of the rest of the path, decoded one by one, since an id may have a slash
 */
record Request(HttpExchange exchange, List<String> segments) {

    private static final Pattern SLASH = Pattern.compile("/");

    /**
     * Limit (Eureka): Size of a registration; a larger one gets 413.
     *
     * <p>More than an instance can store, with room for escapes.
     */
    private static final int MAX_BODY_BYTES = 256 * 1024;

    /** Maximum characters of a name in the audit log. */
    private static final int MAX_TOLD_CHARACTERS = 200;

    /** The port has already rejected paths with broken escapes. */
    static Request of(HttpExchange exchange) {
        List<String> segments = SLASH.splitAsStream(exchange.rawPath()).filter(segment -> !segment.isEmpty()).skip(1)
                .dropWhile("v2"::equals).map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), UTF_8)).toList();
        return new Request(exchange, segments);
    }

    /** Returns the path with a star for each name in it. */
    String shape() {
        if (segments.equals(List.of("apps", "delta")) && method().equals("GET")) {
            return "apps/delta";
        }
        return IntStream.range(0, segments.size())
                .mapToObj(i -> i == 1 || i == 2 ? "*" : segments.get(i).replace("/", "%2F"))
                .collect(Collectors.joining("/"));
    }

    String method() {
        return exchange.method().equals("HEAD") ? "GET" : exchange.method();
    }

    /** Returns the first name in the path. */
    String name() {
        return segments.get(1);
    }

    Registrar.Name instance() {
        return new Registrar.Name(name(), segments.get(2));
    }

    /** Returns what the path names, for the audit log. */
    Map<String, String> target() {
        Map<String, String> target = new HashMap<>(Map.of("service", told(name().toLowerCase(Locale.ROOT))));
        if (segments.size() > 2) {
            target.put("id", told(instance().id()));
        }
        if (shape().endsWith("/status")) {
            target.put("query", told(exchange.rawQuery()));
        }
        return target;
    }

    private static String told(String name) {
        return name.substring(0,
                name.offsetByCodePoints(0, Math.min(name.codePointCount(0, name.length()), MAX_TOLD_CHARACTERS)));
    }

    /** Returns the first value of each parameter. */
    Map<String, String> parameters() {
        try {
            return exchange.query().entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().getFirst()));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentException("query", exchange.rawQuery(),
                    "two hexadecimal digits after each percent sign");
        }
    }

    JsonNode body() {
        byte[] body = exchange.body();
        if (body.length > MAX_BODY_BYTES) {
            throw Reply.refusal(ProblemKind.BODY_TOO_LARGE,
                    "The body has " + body.length + " bytes, expected at most " + MAX_BODY_BYTES);
        }
        String type = requireNonNullElse(exchange.header("Content-Type"), "missing").toLowerCase(Locale.ROOT);
        if (type.contains("json")) {
            return JsonDocument.read(body);
        }
        if (type.contains("xml")) {
            return XmlDocument.read(body);
        }
        throw Reply.refusal(ProblemKind.UNSUPPORTED_MEDIA_TYPE,
                "Content-Type is " + told(type) + ", expected application/json or application/xml");
    }
}
