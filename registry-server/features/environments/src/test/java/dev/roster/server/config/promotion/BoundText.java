package dev.roster.server.config.promotion;

import dev.roster.server.config.format.DocumentFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/** A text as Spring Boot's own loaders and binder read it. */
final class BoundText {

    private static final String ON_PROFILE = "spring.config.activate.on-profile";

    private final List<PropertySource<?>> documents;
    private final Map<String, Map<String, String>> byProfile = new HashMap<>();

    BoundText(DocumentFormat format, String text) {
        ByteArrayResource resource = new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8));
        try {
            documents = format == DocumentFormat.PROPERTIES
                    ? new PropertiesPropertySourceLoader().load("text", resource, StandardCharsets.UTF_8)
                    : new YamlPropertySourceLoader().load("text", resource);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    BoundText(ModelDocument model) {
        this(model.format, model.text());
    }

    /** Binds everything to one map, whose keys have the spelling and the order that an application gets. */
    Map<String, String> values(String profile) {
        return byProfile.computeIfAbsent(profile, _ -> {
            Map<String, String> values = new LinkedHashMap<>(
                    new Binder(ConfigurationPropertySources.from(documents.reversed().stream()
                            .filter(one -> !one.containsProperty(ON_PROFILE)
                                    || profile.equals(one.getProperty(ON_PROFILE).toString()))
                            .toList()))
                            .bind(ConfigurationPropertyName.EMPTY, Bindable.mapOf(String.class, String.class))
                            .orElse(Map.of()));
            values.remove(ON_PROFILE);
            return values;
        });
    }

    /** Returns the keys of each map in their order. */
    Map<String, Set<String>> maps(String profile) {
        Map<String, Set<String>> maps = new HashMap<>();
        for (String name : values(profile).keySet()) {
            String[] keys = name.split("\\.");
            for (int i = 1; i < keys.length; i++) {
                maps.computeIfAbsent(String.join(".", List.of(keys).subList(0, i)), _ -> new LinkedHashSet<>())
                        .add(keys[i]);
            }
        }
        return maps;
    }

    /** Returns the name that a property has in {@link #values}. */
    static String bound(String name) {
        return name.replace("[", ".").replace("]", "");
    }

    /** Returns what the spellings of a name have in common. */
    static String relaxed(String name) {
        return bound(name).replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the relaxed name of a property, or of the list that it is an element of. */
    static String unit(String name) {
        String relaxed = relaxed(name);
        int dot = relaxed.lastIndexOf('.');
        return Character.isDigit(relaxed.charAt(dot + 1)) ? relaxed.substring(0, dot) : relaxed;
    }
}
