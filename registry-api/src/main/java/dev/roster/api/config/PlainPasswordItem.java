package dev.roster.api.config;

import java.util.List;

/**
 * An item with passwords in plain text.
 *
 * @param name its name
 * @param version its current version
 * @param properties the names of the first 20 such properties
 */
public record PlainPasswordItem(String name, long version, List<String> properties) {
    public PlainPasswordItem {
        properties = List.copyOf(properties);
    }
}
