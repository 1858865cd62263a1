package dev.roster.console.explorer;

import dev.roster.console.explorer.Operation.Content;
import dev.roster.console.explorer.Operation.Parameter;
import dev.roster.console.explorer.Operation.Response;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The parsed OpenAPI document. Immutable. */
final class OpenApiDocument {
    private final String yaml;
    private final JsonNode root;
    private final List<Operation> operations;

    OpenApiDocument(String yaml) {
        this.yaml = yaml;
        this.root = JsonMapper.shared().valueToTree(new Yaml().load(yaml));
        this.operations = root.path("paths").propertyStream()
                .flatMap(path -> path.getValue().propertyStream().filter(method -> method.getValue().has("operationId"))
                        .map(method -> parse(path.getKey(), method.getKey(), method.getValue())))
                .toList();
    }

    boolean isParsedFrom(String text) {
        return yaml.equals(text);
    }

    List<Operation> operations() {
        return operations;
    }

    Optional<Operation> operation(String id) {
        return operations.stream().filter(operation -> operation.id().equals(id)).findFirst();
    }

    Optional<Schema> schema(String name) {
        return root.at("/components/schemas").optional(name).map(schema -> new Schema(this, schema));
    }

    JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? root.at(node.path("$ref").asString().substring(1)) : node;
    }

    private Operation parse(String path, String method, JsonNode operation) {
        return new Operation(operation.path("operationId").asString(), operation.at("/tags/0").stringValue("other"),
                method.toUpperCase(Locale.ROOT), path, operation.path("summary").stringValue(""),
                description(operation),
                operation.path("parameters").valueStream().map(this::resolve).map(this::parameter).toList(),
                content(operation.path("requestBody")),
                operation.path("responses").propertyStream().map(response -> new Response(response.getKey(),
                        description(response.getValue()), content(response.getValue()))).toList());
    }

    private Parameter parameter(JsonNode parameter) {
        return new Parameter(parameter.path("name").asString(), parameter.path("in").asString(),
                parameter.path("required").asBoolean(false), description(parameter),
                new Schema(this, parameter.path("schema")), Schema.text(parameter.path("example")));
    }

    private @Nullable Content content(JsonNode message) {
        JsonNode types = resolve(message).path("content");
        if (types.isEmpty()) {
            return null;
        }
        String type = types.has(Operation.JSON) ? Operation.JSON : types.propertyNames().iterator().next();
        JsonNode example = types.path(type).path("example");
        return new Content(type, new Schema(this, types.path(type).path("schema")),
                example.isString() ? example.stringValue() : JsonText.of(example));
    }

    private String description(JsonNode node) {
        return resolve(node).path("description").stringValue("");
    }
}
