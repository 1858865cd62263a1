package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What some instances have instead of a property's effective value, or why that value may have no effect in them.
 *
 * @param property its name
 * @param instances their ids
 * @param state {@code IN_EFFECT} if they have other versions or profiles; otherwise what they report
 * @param value what their items give them; if they need a restart, the value before the last change. Null if there is
 *     none, or if it is overridden
 * @param detail the reason, null if they report none
 */
public record InstanceValue(String property, List<String> instances, PropertyState state,
        @Nullable PropertyOrigin value, @Nullable String detail) {
    public InstanceValue {
        instances = List.copyOf(instances);
    }
}
