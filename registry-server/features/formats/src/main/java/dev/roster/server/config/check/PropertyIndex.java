package dev.roster.server.config.check;

import dev.roster.internal.NearestName;
import dev.roster.server.config.check.ApplicationMetadata.CheckedProperty;
import dev.roster.server.config.check.ApplicationMetadata.PropertyName;
import dev.roster.server.config.format.ParseCache;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The properties of one metadata file or upload, by uniform name. Immutable, and shared by all applications that have it. */
final class PropertyIndex {
    private static final int PROPERTY_BYTES = 120;

    final Map<String, CheckedProperty> byName = new HashMap<>();
    final Set<String> roots = new HashSet<>();
    final long characters;
    private final String[] sorted;

    PropertyIndex(Iterable<CheckedProperty> properties) {
        properties.forEach(one -> byName.merge(PropertyName.uniform(one.name()), one, PropertyIndex::agreed));
        byName.keySet().forEach(name -> roots.add(PropertyName.root(name)));
        sorted = byName.keySet().stream().sorted().toArray(String[]::new);
        characters = Stream.of(sorted).mapToLong(String::length).sum();
    }

    static PropertyIndex of(MetadataFile file) {
        return ParseCache.ofRecord(file, () -> new PropertyIndex(file.properties()),
                index -> index.bytes() + file.content().deflated().size());
    }

    /** Merges two descriptions of a property so that nothing is a fault that works in one of the builds. */
    static CheckedProperty agreed(CheckedProperty older, CheckedProperty newer) {
        return new CheckedProperty(newer.name(), Objects.equals(older.type(), newer.type()) ? newer.type() : null,
                older.deprecated() || newer.deprecated(), older.removed() && newer.removed(),
                newer.replacement() == null ? older.replacement() : newer.replacement());
    }

    Optional<String> nearest(String name) {
        return NearestName.among(Arrays.asList(sorted), name);
    }

    boolean hasBelow(String name) {
        int found = Arrays.binarySearch(sorted, name + ".");
        return found >= 0 || (-found - 1 < sorted.length && sorted[-found - 1].startsWith(name + "."));
    }

    long bytes() {
        return byName.values().stream().mapToLong(one -> PROPERTY_BYTES + Stream
                .of(one.name(), one.name(), one.type(), one.replacement()).filter(Objects::nonNull)
                .mapToLong(ParseCache::bytes).sum()).sum();
    }
}
