package dev.roster.server.api.description;

import static dev.roster.server.api.description.Description.list;
import static dev.roster.server.api.description.Description.map;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A request for an operation as its description has it, made of its examples.
 *
 * @param operation method and path with variables, as in {@code GET /api/v1/users}
 * @param variables values of the variables of the path, by name
 * @param query values of all query parameters that there are, by name
 * @param headers values of the headers that the operation knows, by name
 * @param mediaType media type of the body, null if there is none
 * @param body the body as a tree of JSON, null if there is none or it is of bytes
 */
record ExampleRequest(String operation, Map<String, String> variables, Map<String, String> query,
        Map<String, String> headers, String mediaType, Object body) {

    static ExampleRequest of(Description description, String operation) {
        Map<String, Object> described = description.operations().get(operation);
        Map<String, Map<String, String>> values = Map.of("path", new LinkedHashMap<>(), "query", new LinkedHashMap<>(),
                "header", new LinkedHashMap<>());
        description.parameters(described).forEach((place, parameter) -> values.get((String) parameter.get("in"))
                .put((String) parameter.get("name"), value(description, parameter)));
        Map<String, Object> content = map(
                map(described.getOrDefault("requestBody", Map.of())).getOrDefault("content", Map.of()));
        String mediaType = content.isEmpty() ? null : content.keySet().iterator().next();
        return new ExampleRequest(operation, values.get("path"), values.get("query"), values.get("header"), mediaType,
                mediaType == null ? null : map(content.get(mediaType)).get("example"));
    }

    String method() {
        return operation.substring(0, operation.indexOf(' '));
    }

    /** Returns the path, with its variables. */
    String path() {
        return operation.substring(operation.indexOf(' ') + 1);
    }

    private static String value(Description description, Map<String, Object> parameter) {
        Map<String, Object> schema = map(parameter.get("schema"));
        if (schema.containsKey("$ref")) {
            schema = map(description.find((String) schema.get("$ref")));
        }
        Object example = parameter.get("example");
        if (example instanceof List<?> several) {
            return String.valueOf(several.getFirst());
        }
        if (example != null) {
            return example.toString();
        }
        if (schema.containsKey("enum")) {
            return list(schema.get("enum")).getFirst().toString();
        }
        return schema.containsKey("default") ? schema.get("default").toString() : switch ((String) schema.get("type")) {
            case "integer" -> "1";
            case "boolean" -> "true";
            default -> "date-time".equals(schema.get("format")) ? "2026-01-31T12:00:00Z" : "x";
        };
    }
}
