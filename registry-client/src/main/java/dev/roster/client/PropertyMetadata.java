package dev.roster.client;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The properties that a build of an application reads, for {@link ConfigOperations#supplyMetadata}. It has no values.
 *
 * @param files the content of each {@code spring-configuration-metadata.json}
 * @param types the fully qualified Java type of further properties, by name
 * @param names further properties, whose type is not known; {@code a.b.*} stands for {@code a.b} and all below it
 */
public record PropertyMetadata(List<byte[]> files, Map<String, String> types, Set<String> names) {

    /** Copies the collections. */
    public PropertyMetadata {
        files = List.copyOf(files);
        types = Map.copyOf(types);
        names = Set.copyOf(names);
    }
}
