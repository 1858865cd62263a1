package dev.roster.spring.config.binding;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/**
 * Takes values out of the message of a setter, constructor or validator. It may quote any property of its bean, or what
 * a placeholder in one stands for, and that may be a secret.
 *
 * @param properties those that the message may quote
 */
record ValueMask(Environment environment, Predicate<ConfigurationPropertyName> properties) {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]{5,}");
    private static final Pattern SEPARATORS = Pattern.compile("[\\s=:,;\"'<>\\\\]+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");

    /** A message about one value keeps other values that are shorter: they are more likely its limits. */
    private static final int SHORTEST_OTHER = 5;

    /**
     * Returns a message without values.
     *
     * @param subject the value that the message is about; null if it is about the whole bean
     */
    String apply(String message, @Nullable Object subject) {
        Set<String> own = new HashSet<>();
        Set<String> all = new HashSet<>();
        try {
            collect(subject, own);
            for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
                if (source instanceof IterableConfigurationPropertySource names) {
                    names.stream().filter(properties)
                            .forEach(name -> collect(valueOf(name, source), all));
                }
            }
        } catch (RuntimeException e) {
            // Such as a circular placeholder. What has to be masked is then not known.
            return "not valid, see the log";
        }
        all.removeIf(value -> subject != null && value.length() < SHORTEST_OTHER);
        return mask(message, own, all);
    }

    /** Returns a message without the parts of a document in any format, whose names cannot be told from its values. */
    static String withoutPartsOf(String document, String message) {
        return mask(message, Set.of(),
                SEPARATORS.splitAsStream(document).filter(part -> !part.isEmpty()).collect(Collectors.toSet()));
    }

    private static String mask(String message, Set<String> own, Set<String> all) {
        List<String> longestFirst = Stream.concat(own.stream(), all.stream())
                .sorted(Comparator.comparingInt(String::length).reversed()).toList();
        String masked = message;
        for (String value : longestFirst) {
            masked = own.contains(value) || value.length() >= SHORTEST_OTHER
                    ? masked.replace(value, "***")
                    : masked.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})", "***");
        }
        // The message may quote a part, such as the password of a URL, or change its case.
        Set<String> words = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        longestFirst.forEach(value -> WORD.matcher(value).results().forEach(word -> words.add(word.group())));
        return WORD.matcher(masked).replaceAll(word -> words.contains(word.group()) ? "***" : word.group());
    }

    /** Adds a value as it is written and as it is resolved, and those of its placeholders. */
    private void collect(@Nullable Object value, Set<String> values) {
        String text = value == null ? "" : value.toString();
        if (text.isBlank() || !values.add(text)) {
            return;
        }
        String resolved = environment.resolvePlaceholders(text);
        if (!resolved.isBlank()) {
            values.add(resolved);
        }
        for (Matcher placeholder = PLACEHOLDER.matcher(text); placeholder.find();) {
            String name = placeholder.group(1);
            // A source such as an environment variable may know it only by this spelling.
            collect(environment.resolvePlaceholders("${" + name + ":}"), values);
            for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
                collect(valueOf(PropertyNames.of(name), source), values);
            }
        }
    }

    private static @Nullable Object valueOf(ConfigurationPropertyName name, ConfigurationPropertySource source) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        return property == null ? null : property.getValue();
    }
}
