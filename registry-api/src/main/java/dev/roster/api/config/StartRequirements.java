package dev.roster.api.config;

import java.util.List;

/**
 * What the items of an instance must provide for it to start.
 *
 * @param items those that it imports, as {@code namespace/item}; later ones take precedence; at most 100
 * @param profiles its active profiles
 * @param properties at most {@value #MAX_PROPERTIES}
 */
public record StartRequirements(List<String> items, List<String> profiles, List<RequiredProperty> properties) {

    public static final int MAX_PROPERTIES = 500;
}
