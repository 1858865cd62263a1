package dev.roster.spring.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Compares property names as Spring Boot does, whatever their spelling. */
final class PropertyNames {
    /** The name in a placeholder, and whether another placeholder completes it. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]*)(\\$\\{)?");

    private PropertyNames() {}

    static ConfigurationPropertyName of(String name) {
        return ConfigurationPropertyName.adapt(name, '.');
    }

    /** Returns whether a name is the parent or lies below it. */
    static boolean contains(ConfigurationPropertyName parent, ConfigurationPropertyName name) {
        return parent.equals(name) || parent.isAncestorOf(name);
    }

    /** Returns whether a text has a placeholder that may stand for the property, or for an element of it. */
    static boolean refersTo(String text, ConfigurationPropertyName property) {
        Matcher placeholder = PLACEHOLDER.matcher(text);
        for (int from = 0; placeholder.find(from); from = placeholder.end(1)) {
            String name = placeholder.group(1).strip();
            boolean found = placeholder.group(2) == null
                    ? isOrIndexes(of(name), property)
                    : contains(of(name.substring(0, Math.max(0, name.lastIndexOf('.')))), property);
            if (found) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a name is the property, or lies in an element of it if that is a list. */
    static boolean isOrIndexes(ConfigurationPropertyName name, ConfigurationPropertyName property) {
        return property.equals(name)
                || (property.isAncestorOf(name) && name.isNumericIndex(property.getNumberOfElements()));
    }
}
