package dev.roster.console.explorer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A JSON Schema of the OpenAPI document. References are resolved on demand, since schemas can be recursive. */
public final class Schema {
    private static final List<String> CONSTRAINTS = List.of("format", "default", "minimum", "maximum", "minLength",
            "maxLength", "minItems", "maxItems", "pattern");

    private final OpenApiDocument document;
    private final JsonNode declared;
    private final JsonNode resolved;

    Schema(OpenApiDocument document, JsonNode declared) {
        this.document = document;
        this.declared = declared;
        this.resolved = document.resolve(declared);
    }

    /** A property of an object. */
    public record Field(String name, boolean required, Schema schema) {}

    public List<Field> fields() {
        List<String> required = texts(resolved.path("required"));
        return resolved.path("properties").propertyStream().map(field -> new Field(field.getKey(),
                required.contains(field.getKey()), new Schema(document, field.getValue()))).toList();
    }

    /** Returns the name of the object's schema, also for a list or map of objects; empty if there is none. */
    public String reference() {
        return element().map(Schema::reference).orElseGet(
                () -> resolved.has("properties") ? declared.path("$ref").stringValue("").replaceFirst(".*/", "") : "");
    }

    /** Returns a label such as {@code string}, {@code Instance[]} or {@code map<string>}. */
    public String type() {
        return element().map(element -> isList() ? element.type() + "[]" : "map<" + element.type() + ">").orElseGet(
                () -> reference().isEmpty() ? String.join(" | ", texts(resolved.path("type"))) : reference());
    }

    public boolean isList() {
        return resolved.has("items");
    }

    public String description() {
        return declared.path("description").stringValue(resolved.path("description").stringValue(""));
    }

    /** Returns the values to choose from; empty if they are not enumerated. */
    public List<String> choices() {
        return type().equals("boolean") ? List.of("true", "false") : texts(resolved.path("enum"));
    }

    public String constraints() {
        Stream<String> own = CONSTRAINTS.stream().filter(resolved::has)
                .map(name -> name + " " + text(resolved.path(name)));
        Stream<String> values = Stream.of(String.join(" | ", texts(resolved.path("enum"))),
                element().map(Schema::constraints).orElse(""));
        return Stream.concat(values, own).filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    }

    private Optional<Schema> element() {
        return Optional.of(resolved.path(isList() ? "items" : "additionalProperties")).filter(JsonNode::isObject)
                .map(element -> new Schema(document, element));
    }

    /** Returns a value as it is typed into a form. */
    static String text(JsonNode value) {
        return String.join(",", texts(value));
    }

    private static List<String> texts(JsonNode value) {
        return (value.isArray() ? value.valueStream() : Stream.of(value)).filter(one -> !one.isMissingNode())
                .map(one -> one.isString() ? one.stringValue() : one.toString()).toList();
    }
}
