package dev.roster.console.flags;

import dev.roster.client.flags.FlagJson;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts between the text of a field and a typed value. */
final class Values {
    /** Only what reads back the same: 007 and 1.10 are text. */
    private static final Pattern TYPED = Pattern.compile("true|false|-?(0|[1-9]\\d{0,18})(\\.\\d{0,8}[1-9])?");
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,18})(\\.\\d{1,20})?([eE]-?\\d{1,2})?");

    private Values() {}

    /** @param field names the value in an error */
    static Object parse(String type, String text, String field) {
        String bare = text.strip();
        boolean valid = switch (type) {
            case "number" -> NUMBER.matcher(bare).matches();
            case "boolean" -> bare.equals("true") || bare.equals("false");
            case "object" -> bare.startsWith("{");
            default -> true;
        };
        if (!valid) {
            throw new FormException("flags.flaw." + type, field, text);
        }
        return List.of("number", "boolean", "object").contains(type)
                ? Objects.requireNonNull(FormException.json(bare))
                : text;
    }

    /** Returns the number or boolean that a text spells, if any, and then the text: applications may pass either. */
    static List<Object> readings(String text) {
        return TYPED.matcher(text).matches()
                ? List.of(Objects.requireNonNull(FlagJson.read(text)), text)
                : List.of(text);
    }

    /** Returns a value as it comes back from a text field. */
    static String line(@Nullable Object value) {
        return value instanceof Map
                ? FlagJson.compact(value)
                : Objects.toString(value, "").replaceAll("[\\r\\n\\x00]", "").strip();
    }
}
