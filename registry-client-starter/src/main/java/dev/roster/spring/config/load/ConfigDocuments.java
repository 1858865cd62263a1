package dev.roster.spring.config.load;

import dev.roster.api.config.ConfigItem;
import dev.roster.internal.JsonAsYaml;
import dev.roster.spring.config.ItemName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/** Turns the content of configuration items into property sources, as Boot would a file of that format. */
final class ConfigDocuments {

    /** What the server puts in place of a secret for those who may not read it: never the value of a property. */
    private static final String MASK = "{cipher}***";

    /** An escape that stays as it is, or a character beyond ASCII, possibly after a backslash that means nothing. */
    private static final Pattern BEYOND_ASCII = Pattern.compile("\\\\\\p{ASCII}|\\\\?(\\P{ASCII})");

    private ConfigDocuments() {}

    /**
     * Parses an item.
     *
     * @param name name of the property source
     * @return one for each document of the content, later ones win; of TOML, XML and plain text an empty one
     * @throws RosterConfigInvalidException if it does not parse, or its secrets are masked
     */
    static List<PropertySource<?>> parse(String name, ConfigItem item) {
        if (isMasked(item)) {
            throw new RosterConfigInvalidException(item);
        }
        List<PropertySource<?>> sources;
        try {
            sources = switch (item.format()) {
                case YAML -> new YamlPropertySourceLoader().load(name, new Content(item, text(item)));
                case PROPERTIES ->
                    new PropertiesPropertySourceLoader().load(name, new Content(item, escaped(text(item))));
                case JSON -> new YamlPropertySourceLoader().load(name, new Content(item, JsonAsYaml.of(text(item))));
                case TOML, XML, TEXT -> List.of();
            };
        } catch (IOException | RuntimeException e) {
            // Each parser has exceptions of its own, some of them errors of indexing.
            throw new RosterConfigInvalidException(item, e);
        }
        return sources.isEmpty() ? List.of(new MapPropertySource(name, Map.of())) : sources;
    }

    /** Returns the properties in which the active documents of two versions differ; null stands for no item. */
    static List<PropertyChange> changes(ItemName name, @Nullable ConfigItem before, @Nullable ConfigItem after,
            ConfigurableEnvironment environment) {
        Map<String, String> old = values(before, environment);
        Map<String, String> next = values(after, environment);
        return Stream.concat(next.keySet().stream(), old.keySet().stream()).distinct()
                .filter(property -> !Objects.equals(old.get(property), next.get(property)))
                .map(property -> new PropertyChange(name, property, old.get(property), next.get(property))).toList();
    }

    private static Map<String, String> values(@Nullable ConfigItem item, ConfigurableEnvironment environment) {
        Map<String, String> values = new LinkedHashMap<>();
        if (item != null) {
            for (PropertySource<?> document : DocumentActivation.active(item, parse(item.name(), item), environment)) {
                Stream.of(((EnumerablePropertySource<?>) document).getPropertyNames())
                        .forEach(name -> values.putIfAbsent(name, String.valueOf(document.getProperty(name))));
            }
        }
        return values;
    }

    static boolean isMasked(ConfigItem item) {
        return item.content().contains(MASK);
    }

    /** Returns the content without a byte-order mark, which Boot would take for a part of the first name. */
    private static String text(ConfigItem item) {
        return item.content().startsWith("\ufeff") ? item.content().substring(1) : item.content();
    }

    /** Returns properties in ASCII: before 4.1, Spring Boot cannot be told that they are UTF-8. */
    private static String escaped(String properties) {
        return BEYOND_ASCII.matcher(properties).replaceAll(found -> Matcher.quoteReplacement(found.group(1) == null
                ? found.group()
                : found.group(1).chars().mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit))
                        .collect(Collectors.joining())));
    }

    /** The content as Boot reads it; its description is what Actuator shows as the origin of a property. */
    private static final class Content extends ByteArrayResource {
        private final String description;

        Content(ConfigItem item, String text) {
            super(text.getBytes(StandardCharsets.UTF_8));
            description = "configuration '" + item.name() + "' of Roster's namespace '" + item.namespace()
                    + "', version "
                    + item.version();
        }

        @Override
        public String getDescription() {
            return description;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Content that && super.equals(other) && description.equals(that.description);
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }
    }
}
