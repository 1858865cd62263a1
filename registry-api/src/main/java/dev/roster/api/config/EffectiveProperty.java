package dev.roster.api.config;

import java.util.List;

/**
 * A property of an application's effective configuration.
 *
 * @param name its name
 * @param chosen the value that wins, with its origin
 * @param overridden the values that it overrides, the nearest first
 * @param open names of placeholders that the value leads to and only the application can resolve
 * @param otherNames the other spellings of its name that the overridden values have
 */
public record EffectiveProperty(String name, PropertyOrigin chosen, List<PropertyOrigin> overridden,
        List<String> open, List<String> otherNames) {
    public EffectiveProperty {
        overridden = List.copyOf(overridden);
        open = open == null ? List.of() : List.copyOf(open);
        otherNames = otherNames == null ? List.of() : List.copyOf(otherNames);
    }
}
