package dev.roster.spring.config;

import dev.roster.spring.config.binding.PropertyValues;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;

/** The properties of an environment at one time. Two states show what a refresh has changed. */
final class EnvironmentState {
    private final List<PropertySource<?>> sources;

    /**
     * As an application sees them: the first source that has a property wins, and placeholders are filled in, so that a property which
     * refers to another one changes with it.
     */
    private final Map<String, String> values;

    EnvironmentState(ConfigurableEnvironment environment) {
        this.sources = environment.getPropertySources().stream().toList();
        this.values = values(environment);
    }

    private static Map<String, String> values(ConfigurableEnvironment environment) {
        Map<String, String> values = new LinkedHashMap<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                for (String name : enumerable.getPropertyNames()) {
                    Object raw = values.containsKey(name) ? null : PropertyValues.read(source, name);
                    if (raw != null) {
                        values.put(name, raw instanceof CharSequence text && text.toString().contains("${")
                                ? PropertyValues.resolve(text.toString(), environment)
                                : raw.toString());
                    }
                }
            }
        }
        return values;
    }

    /** Returns the names of the properties that have another value in a later state, in order. */
    Set<String> changes(EnvironmentState later) {
        Map<String, String> now = later.values;
        Set<String> changed = new TreeSet<>();
        values.forEach((name, value) -> {
            if (!Objects.equals(value, now.get(name))) {
                changed.add(name);
            }
        });
        now.keySet().stream().filter(name -> !values.containsKey(name)).forEach(changed::add);
        return changed;
    }

    /** Returns the names that have another place among the others in a later state, as the keys of a map may. */
    Set<String> moves(EnvironmentState later) {
        List<String> before = values.keySet().stream().filter(later.values::containsKey).toList();
        List<String> after = later.values.keySet().stream().filter(values::containsKey).toList();
        return IntStream.range(0, before.size()).filter(i -> !before.get(i).equals(after.get(i))).mapToObj(before::get)
                .collect(Collectors.toSet());
    }

    /** Removes the documents that an item or file no longer has, since Spring Cloud's refresh only adds and replaces sources. */
    void removeLeftOver(MutablePropertySources target) {
        Set<PropertySource<?>> old = Collections.newSetFromMap(new IdentityHashMap<>());
        old.addAll(sources);
        Set<String> reloaded = target.stream().filter(source -> !old.contains(source))
                .map(EnvironmentState::withoutDocument)
                .collect(Collectors.toSet());
        target.stream().filter(
                source -> old.contains(source) && (reloaded.contains(withoutDocument(source)) || isOfEmptyFile(source)))
                .forEach(source -> target.remove(source.getName()));
    }

    private static String withoutDocument(PropertySource<?> source) {
        return source.getName().replaceFirst(" \\(document #\\d+\\)", "");
    }

    /** That it was not reloaded is no proof: Spring Cloud does not see every import. */
    private static boolean isOfEmptyFile(PropertySource<?> source) {
        if (!source.getName().startsWith("Config resource '")
                || !(source instanceof OriginTrackedMapPropertySource file)
                || file.getSource().isEmpty()
                || !(file.getOrigin(file.getPropertyNames()[0]) instanceof TextResourceOrigin origin)) {
            return false;
        }
        Resource resource = origin.getResource();
        try {
            return resource != null
                    && (!resource.exists() || resource.getContentAsString(StandardCharsets.ISO_8859_1).lines()
                            .allMatch(line -> line.matches("\\s*(#.*|---|\\{})?\\s*")));
        } catch (IOException e) {
            return false;
        }
    }
}
