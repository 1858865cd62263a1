package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentProperty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One document of a text, as Spring Boot's loaders make it.
 *
 * @param properties by the names that an application has for them, in the order of the document
 * @param values the same with their types
 * @param names the same names in the same order, with what they have in common with others
 * @param telling names of properties by which Boot may decide whether the document counts
 */
public record SpringDocument(Map<String, DocumentProperty> properties, Map<String, TypedValue> values,
        List<SpringName> names, List<String> telling) {

    /** How names begin that Boot looks at before there is an application, without anything but letters. */
    private static final List<String> TELLING = List.of("springconfig", "springprofiles", "springmain");

    private static final int LONGEST_TELLING = 14;

    /**
     * A value as the loader made it.
     *
     * @param value a text, a number or a boolean
     * @param line where the value begins, from 1; 0 if the loader does not say
     * @param column column of that, likewise
     */
    public record TypedValue(Object value, int line, int column) {}

    /** Takes the properties of a document, which nobody may change any more. */
    static SpringDocument of(Map<String, DocumentProperty> properties, Map<String, TypedValue> values) {
        return new SpringDocument(Collections.unmodifiableMap(properties), Collections.unmodifiableMap(values),
                properties.keySet().stream().map(SpringName::of).toList(),
                properties.keySet().stream().filter(SpringDocument::isTelling).toList());
    }

    /** Returns the first property by which Boot may decide, or the first of all if there is none such. */
    public DocumentProperty condition() {
        return property(telling.isEmpty() ? names.getFirst().written() : telling.getFirst());
    }

    /** Returns a property that there is. */
    public DocumentProperty property(String name) {
        return Objects.requireNonNull(properties.get(name), name);
    }

    /** Boot takes names for the same that differ in case, hyphens and underscores. One too many here does no harm. */
    static boolean isTelling(String name) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < name.length() && letters.length() < LONGEST_TELLING; i++) {
            if (Character.isLetterOrDigit(name.charAt(i))) {
                letters.append(Character.toLowerCase(name.charAt(i)));
            }
        }
        String start = letters.toString();
        return TELLING.stream().anyMatch(start::startsWith);
    }
}
