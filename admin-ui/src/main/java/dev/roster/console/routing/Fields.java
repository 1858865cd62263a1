package dev.roster.console.routing;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What was typed into a form, and how it is written in a routing item. Validation is left to {@link RoutingRules}. */
record Fields(Map<String, String> values) {
    private static final Pattern COMMA = Pattern.compile("[,，]");

    /** Returns a field's text. An input cannot hold control characters. */
    public String get(String name) {
        return values.getOrDefault(name, "").replaceAll("\\p{Cntrl}", "").strip();
    }

    List<String> list(String name) {
        return COMMA.splitAsStream(get(name)).map(String::strip).filter(part -> !part.isEmpty()).toList();
    }

    /** Copies the fields that are filled in. */
    void copy(Map<String, Object> to, Function<String, Object> type, String... names) {
        Stream.of(names).filter(name -> !get(name).isEmpty()).forEach(name -> to.put(name, type.apply(get(name))));
    }

    /** Other text stays as it is, so that the error can quote it. */
    static Object number(String text) {
        if (text.matches("\\d{1,9}")) {
            return Integer.valueOf(text);
        }
        return text.matches("\\d{0,9}\\.\\d{1,9}") ? Double.valueOf(text) : text;
    }

    static String text(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
