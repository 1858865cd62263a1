package dev.roster.spring.config.usage;

import dev.roster.spring.config.binding.PropertyNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Finds the values that concern a property, with one lookup for each element of its name. */
final class NameIndex<T> {
    private final List<T> values = new ArrayList<>();
    private final Map<ConfigurationPropertyName, List<Integer>> byName = new HashMap<>();
    private final Map<ConfigurationPropertyName, List<Integer>> byPrefix = new HashMap<>();

    /** Adds a value for all properties at or below some prefixes. */
    void addBelow(List<ConfigurationPropertyName> prefixes, T value) {
        prefixes.forEach(prefix -> addNext(byPrefix, prefix));
        values.add(value);
    }

    /** Adds a value for all properties that the placeholders of a text may stand for. */
    void addReferences(String text, T value) {
        for (PropertyNames.Reference reference : PropertyNames.references(text)) {
            if (reference.isPrefix()) {
                addNext(byPrefix, reference.name());
            } else {
                addNext(byName, reference.name());
                PropertyNames.listsOf(reference.name()).forEach(list -> addNext(byName, list));
            }
        }
        values.add(value);
    }

    private void addNext(Map<ConfigurationPropertyName, List<Integer>> positions, ConfigurationPropertyName name) {
        positions.computeIfAbsent(name, key -> new ArrayList<>()).add(values.size());
    }

    /** Returns the values for a property, in the order in which they were added. */
    List<T> find(ConfigurationPropertyName property) {
        SortedMap<Integer, T> found = new TreeMap<>();
        byName.getOrDefault(property, List.of()).forEach(position -> found.put(position, values.get(position)));
        for (int size = 0; !byPrefix.isEmpty() && size <= property.getNumberOfElements(); size++) {
            byPrefix.getOrDefault(size == 0 ? ConfigurationPropertyName.EMPTY : property.chop(size), List.of())
                    .forEach(position -> found.put(position, values.get(position)));
        }
        return List.copyOf(found.values());
    }
}
