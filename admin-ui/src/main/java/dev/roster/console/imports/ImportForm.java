package dev.roster.console.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the user says of how an archive is to be read.
 *
 * @param values fields by the names that the API has for them; empty ones are left out
 */
record ImportForm(Map<String, String> values) {
    private static final List<String> FIELDS = List.of("source", "format", "encoding", "keepExtensions", "keepFolder",
            "environment", "prefix", "dataKey", "searchPaths", "label");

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

    public String value(String field) {
        return values.getOrDefault(field, "");
    }
}
