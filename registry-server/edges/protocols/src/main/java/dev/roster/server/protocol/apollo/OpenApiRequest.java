package dev.roster.server.protocol.apollo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.transfer.ApolloName;
import dev.roster.server.platform.Nesting;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.protocol.port.HttpExchange;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request below {@code /openapi/v1}, whose path alternates between a kind and a name.
 *
 * @param shape the path with a star for each name
 * @param names by their kind, such as {@code apps}
 */
record OpenApiRequest(HttpExchange exchange, String shape, Map<String, String> names) {

    static final JsonMapper JSON = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(Nesting.MAX_DEPTH).build()).build());

    private static final Pattern SLASH = Pattern.compile("/");

    /** The port has already rejected paths with broken escapes. */
    static OpenApiRequest of(HttpExchange exchange) {
        List<String> segments = SLASH.splitAsStream(exchange.rawPath()).filter(segment -> !segment.isEmpty()).skip(2)
                .collect(Collectors.toCollection(ArrayList::new));
        Map<String, String> names = new HashMap<>();
        for (int i = 1; i < segments.size(); i += 2) {
            names.put(segments.get(i - 1), URLDecoder.decode(segments.set(i, "*").replace("+", "%2B"), UTF_8));
        }
        return new OpenApiRequest(exchange, String.join("/", segments).replace("encodedItems", "items"), names);
    }

    String name(String kind) {
        return names.getOrDefault(kind, "");
    }

    ApolloName namespace() {
        return new ApolloName(name("apps"), name("clusters"), name("namespaces"), false);
    }

    /** Clients encode a key that has a slash. */
    String key() {
        try {
            return names.containsKey("items")
                    ? name("items")
                    : new String(Base64.getDecoder().decode(name("encodedItems")), UTF_8);
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentException("key", name("encodedItems"), "Base64");
        }
    }

    String parameter(String name, String otherwise) {
        try {
            return exchange.query().getOrDefault(name, List.of(otherwise)).getFirst();
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalidArgument("query", null, "two hexadecimal digits after each percent sign");
        }
    }

    /** Returns the scalar fields of the body as text, without those that are null. */
    Map<String, String> fields() {
        try {
            return JSON.readTree(exchange.body()).propertyStream()
                    .filter(field -> field.getValue().isValueNode() && !field.getValue().isNull())
                    .collect(Collectors.toMap(Map.Entry::getKey, field -> field.getValue().asString()));
        } catch (JacksonException e) {
            throw ProblemException.invalidArgument("body", null, "a JSON object");
        }
    }

    /** Returns what the path names, for the audit log. */
    Map<String, String> target() {
        String path = exchange.rawPath();
        return Map.of("path", path.substring(0, Math.min(path.length(), 400)));
    }
}
