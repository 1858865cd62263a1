package dev.roster.spring.config.binding;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.PropertyPlaceholderHelper;

/** Reads all values of an environment, although some may be unreadable and irrelevant to the application. */
public final class PropertyValues {

    private static final PropertyPlaceholderHelper PLACEHOLDERS = new PropertyPlaceholderHelper("${", "}", ":", '\\',
            true);

    private PropertyValues() {}

    /** Returns a value; for one that cannot be read, such as an encrypted one without its key, a substitute text. */
    public static @Nullable Object read(PropertySource<?> source, String name) {
        try {
            return source.getProperty(name);
        } catch (RuntimeException e) {
            return "unreadable " + Objects.hashCode(e.getMessage());
        }
    }

    /** Resolves placeholders deterministically: random values and circular references stay unresolved. */
    public static String resolve(String text, ConfigurableEnvironment environment) {
        try {
            return PLACEHOLDERS.replacePlaceholders(text, name -> name.startsWith("random.")
                    ? name
                    : environment.getPropertySources().stream().map(source -> read(source, name))
                            .filter(Objects::nonNull).findFirst().map(Object::toString).orElse(null));
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
