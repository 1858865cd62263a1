package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A document of an item that is inactive for an application, or that only the application can evaluate.
 *
 * @param item name of the item
 * @param version the version of the item
 * @param number which document of the item, from 1
 * @param line where its condition is, or what is wrong with it, from 1
 * @param column column of that, from 1
 * @param active whether it is active here, evaluated as for an application whose environment has nothing else
 * @param open what only the application knows and this depends on: {@code ${name}} for a placeholder, or a cloud platform
 * @param problem why the application does not start with it, null if it does
 * @param expected what would be right there, null if nothing is wrong
 */
public record EffectiveDocument(String item, long version, int number, int line, int column, boolean active,
        List<String> open, @Nullable String problem, @Nullable String expected) {
    public EffectiveDocument {
        open = List.copyOf(open);
    }
}
