package dev.roster.spring.config.binding;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Compares property names as Spring Boot does, whatever their spelling. */
public final class PropertyNames {
    /** The name in a placeholder, and whether another placeholder completes it. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]*)(\\$\\{)?");

    /**
     * What a placeholder stands for.
     *
     * @param isPrefix whether another placeholder completes the name, so that only a prefix of it is known
     */
    public record Reference(ConfigurationPropertyName name, boolean isPrefix) {}

    private PropertyNames() {}

    public static ConfigurationPropertyName of(String name) {
        return ConfigurationPropertyName.adapt(name, '.');
    }

    /** Returns whether a name is the parent or lies below it. */
    public static boolean contains(ConfigurationPropertyName parent, ConfigurationPropertyName name) {
        return parent.equals(name) || parent.isAncestorOf(name);
    }

    /** Returns the complete names in the placeholders of a text. */
    public static Stream<String> placeholders(String text) {
        return PLACEHOLDER.matcher(text).results().filter(found -> found.group(2) == null)
                .map(found -> found.group(1).strip());
    }

    /** Returns whether a text has a placeholder that may stand for the property, or for an element of it. */
    static boolean refersTo(String text, ConfigurationPropertyName property) {
        return referencesOf(text).test(property);
    }

    /** Parses a text once, for {@link #refersTo} with many properties. */
    public static Predicate<ConfigurationPropertyName> referencesOf(String text) {
        List<Reference> references = references(text);
        return property -> references.stream().anyMatch(reference -> reference.isPrefix()
                ? contains(reference.name(), property)
                : isOrIndexes(reference.name(), property));
    }

    /** Returns the placeholders of a text, including nested ones. */
    public static List<Reference> references(String text) {
        List<Reference> references = new ArrayList<>();
        Matcher placeholder = PLACEHOLDER.matcher(text);
        for (int from = 0; placeholder.find(from); from = placeholder.end(1)) {
            String name = placeholder.group(1).strip();
            references.add(placeholder.group(2) == null
                    ? new Reference(of(name), false)
                    : new Reference(of(name.substring(0, Math.max(0, name.lastIndexOf('.')))), true));
        }
        return references;
    }

    /** Returns the lists that have an element in which a name lies: {@code a} and {@code a[0].b} for {@code a[0].b[1]}. */
    public static Stream<ConfigurationPropertyName> listsOf(ConfigurationPropertyName name) {
        return IntStream.range(0, name.getNumberOfElements()).filter(name::isNumericIndex).mapToObj(name::chop);
    }

    /** Returns whether a name is the property, or lies in an element of it if that is a list. */
    public static boolean isOrIndexes(ConfigurationPropertyName name, ConfigurationPropertyName property) {
        return property.equals(name)
                || (property.isAncestorOf(name) && name.isNumericIndex(property.getNumberOfElements()));
    }
}
