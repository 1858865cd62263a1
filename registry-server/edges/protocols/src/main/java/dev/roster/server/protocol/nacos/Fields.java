package dev.roster.server.protocol.nacos;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.registry.Origin;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The members of a JSON object, or the parameters of a query and its form. What is null or empty counts as absent.
 * Objects and lists may be given as the text of their JSON. Readers reject other forms with
 * {@link InvalidArgumentException}.
 */
public final class Fields {
    private final JsonNode json;

    /** Wraps a JSON tree. */
    public Fields(JsonNode json) {
        this.json = json;
    }

    static Fields of(HttpExchange exchange, Map<String, String> ofPath) {
        Charset charset = Charset.forName(exchange.declaredCharset(), null);
        if (charset == null) {
            throw new InvalidArgumentException("Content-Type", exchange.declaredCharset(),
                    "a known charset, such as UTF-8");
        }
        ObjectNode all = Json.object();
        try {
            exchange.form(charset).forEach((name, values) -> all.put(name, values.getFirst()));
            exchange.query().forEach((name, values) -> all.put(name, values.getFirst()));
        } catch (IllegalArgumentException e) {
            // Its message has the whole query, and so the token.
            throw new InvalidArgumentException("parameters", null, "two hexadecimal digits after each percent sign");
        }
        ofPath.forEach(all::put);
        return new Fields(all);
    }

    /** Tells whether a field is given. */
    public boolean has(String name) {
        return json.path(name).isContainer() || !text(name).isEmpty();
    }

    /** Returns a text, empty if it is absent. */
    public String text(String name) {
        return textOf(name, json.path(name));
    }

    /** Returns a text, or another if it is absent. */
    public String text(String name, String absent) {
        String text = text(name);
        return text.isEmpty() ? absent : text;
    }

    /** Returns a text that must not be blank. */
    public String required(String name) {
        String text = text(name);
        if (text.isBlank()) {
            throw new InvalidArgumentException(name, null, "a value");
        }
        return text;
    }

    /** Returns true or false. */
    public boolean flag(String name, boolean absent) {
        return switch (text(name).toLowerCase(Locale.ROOT)) {
            case "" -> absent;
            case "true" -> true;
            case "false" -> false;
            default -> throw new InvalidArgumentException(name, text(name), "true or false");
        };
    }

    /** Returns a whole number within bounds, both included. */
    public int number(String name, int least, int most, int absent) {
        double number = decimal(name, least, most, absent);
        if (number != Math.rint(number)) {
            throw new InvalidArgumentException(name, text(name), "a whole number");
        }
        return (int) number;
    }

    /** Returns a number within bounds, both included. */
    public double decimal(String name, int least, int most, double absent) {
        if (!has(name)) {
            return absent;
        }
        double number = parse(text(name));
        if (!(number >= least && number <= most)) {
            throw new InvalidArgumentException(name, text(name), "a number from " + least + " to " + most);
        }
        return number;
    }

    /** Returns an object, empty if it is absent. */
    public Fields object(String name) {
        return new Fields(nested(name, JsonNode::isObject, "a JSON object"));
    }

    /** Returns a list of objects. */
    public List<Fields> objects(String name) {
        return nested(name, JsonNode::isArray, "a JSON array").valueStream().map(Fields::new).toList();
    }

    /** Returns a list of texts. */
    public List<String> texts(String name) {
        return nested(name, JsonNode::isArray, "a JSON array").valueStream().map(item -> textOf(name, item)).toList();
    }

    /** Returns texts by name, which are an object or have the form {@code a=1,b=2}. */
    public Map<String, String> map(String name) {
        Map<String, String> entries = new HashMap<>();
        if (json.path(name).isString() && has(name) && !text(name).stripLeading().startsWith("{")) {
            for (String pair : text(name).split(",", Origin.MAX_ENTRIES + 1)) {
                String[] parts = pair.split("=", 2);
                if (parts.length < 2) {
                    throw new InvalidArgumentException(name, pair, "a JSON object, or pairs such as a=1,b=2");
                }
                entries.put(parts[0], parts[1]);
            }
        } else {
            object(name).json.propertyStream().filter(entry -> !entry.getValue().isNull())
                    .forEach(entry -> entries.put(entry.getKey(), textOf(name, entry.getValue())));
        }
        return entries;
    }

    /** Returns a text if there is one; never throws. */
    Optional<String> findText(String name) {
        return json.path(name).stringValueOpt().filter(text -> !text.isEmpty());
    }

    private JsonNode nested(String name, Predicate<JsonNode> form, String expected) {
        if (!has(name)) {
            return Json.object();
        }
        JsonNode value = json.path(name).isString()
                ? Json.read(name, text(name).getBytes(StandardCharsets.UTF_8))
                : json.path(name);
        if (!form.test(value)) {
            throw new InvalidArgumentException(name, null, expected);
        }
        return value;
    }

    private static String textOf(String name, JsonNode value) {
        if (value.isContainer()) {
            throw new InvalidArgumentException(name, null, "a text, not an object or array");
        }
        return value.isMissingNode() || value.isNull() ? "" : value.asString();
    }

    private static double parse(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
