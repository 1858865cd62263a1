package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentProperty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * One document of a text, as loaded by Spring Boot.
 *
 * @param properties by the names that an application has for them, in the order of the document
 * @param values the same with their types
 * @param names the same names in the same order, with their normalized forms
 * @param telling names of the properties that may affect the document's activation
 */
public record SpringDocument(Map<String, DocumentProperty> properties, Map<String, TypedValue> values,
        List<SpringName> names, List<String> telling) {

    /** Prefixes of the names that Boot reads at startup, reduced to their letters. */
    private static final List<String> TELLING = List.of("springconfig", "springprofiles", "springmain");

    private static final int LONGEST_TELLING = 14;

    /**
     * A value as the loader made it.
     *
     * @param value a text, a number or a boolean
     * @param line where the value begins, from 1; 0 if unknown
     * @param column column of that, likewise
     */
    public record TypedValue(Object value, int line, int column) {}

    /** Takes ownership of the maps, which must not be modified afterwards. */
    static SpringDocument of(Map<String, DocumentProperty> properties, Map<String, TypedValue> values) {
        return new SpringDocument(Collections.unmodifiableMap(properties), Collections.unmodifiableMap(values),
                properties.keySet().stream().map(SpringName::of).toList(),
                properties.keySet().stream().filter(SpringDocument::isTelling).toList());
    }

    /** Returns the first property that may affect activation, or else the first property. */
    public DocumentProperty condition() {
        return property(telling.isEmpty() ? names.getFirst().written() : telling.getFirst());
    }

    /** Returns the paths that this document imports, given the path of its own file. */
    public Stream<String> imports(String path) {
        return telling.stream().filter(name -> name.startsWith("spring.config.import"))
                .flatMap(name -> Stream.of(property(name).value().split("[,;]", -1)))
                .map(location -> FileSearch
                        .folder(StringUtils.applyRelativePath(path, location.strip().replaceFirst("^optional:", ""))));
    }

    /** Returns a property, which must exist. */
    public DocumentProperty property(String name) {
        return Objects.requireNonNull(properties.get(name), name);
    }

    /** Ignores case, hyphens and underscores, like Boot's relaxed binding. False positives are harmless. */
    static boolean isTelling(String name) {
        String start = leadingLetters(name);
        return start.startsWith("spring") && TELLING.stream().anyMatch(start::startsWith);
    }

    /** Returns the first letters and digits of a name, in lower case. */
    static String leadingLetters(String name) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < name.length() && letters.length() < LONGEST_TELLING; i++) {
            if (Character.isLetterOrDigit(name.charAt(i))) {
                letters.append(Character.toLowerCase(name.charAt(i)));
            }
        }
        return letters.toString();
    }
}
