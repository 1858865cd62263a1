package dev.roster.console.imports;

import dev.roster.api.config.ConfigFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the user says of how an archive is to be read.
 *
 * @param values fields by the names that the API has for them; empty ones are left out
 */
record ImportForm(Map<String, String> values) {
    private static final List<String> FIELDS = List.of("source", "format", "encoding", "keepExtensions", "keepFolder",
            "environment", "prefix", "dataKey", "searchPaths", "label");

    /** Fields with a list of values, of which the first is for whoever does not know. */
    private static final Map<String, List<String>> CHOICES = Map.of("source",
            List.of("", "nacos", "apollo", "consul", "files", "roster"), "format", formats(), "keepFolder",
            List.of("", "true", "false"), "keepExtensions", List.of("", "true"));

    private static List<String> formats() {
        return Stream.concat(Stream.of(""),
                Stream.of(ConfigFormat.values()).map(format -> format.name().toLowerCase(Locale.ROOT))).toList();
    }

    /** Takes what the page has fields for. */
    static ImportForm of(Map<String, String> sent) {
        Map<String, String> values = new LinkedHashMap<>();
        FIELDS.stream().filter(field -> !sent.getOrDefault(field, "").isBlank())
                .forEach(field -> values.put(field, sent.getOrDefault(field, "").strip()));
        return new ImportForm(values);
    }

    public List<String> fields() {
        return FIELDS;
    }

    /** The values to choose from, empty for a field that takes any text. */
    public List<String> choices(String field) {
        return CHOICES.getOrDefault(field, List.of());
    }

    public String value(String field) {
        return values.getOrDefault(field, "");
    }
}
