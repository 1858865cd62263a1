package dev.roster.server.config.effective;

import dev.roster.server.config.ItemName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an application at one revision.
 *
 * @param revision the store revision that this shows
 * @param items every item that the application asks for, whether or not it exists; later ones win
 * @param documents documents that are inactive, or whose activation only the application can decide
 * @param properties what it ends up with, ordered by name
 * @param complete whether these are all of them
 */
public record EffectiveConfig(long revision, List<Source> items, List<ConditionalDocument> documents,
        List<EffectiveProperty> properties, boolean complete) {
    public EffectiveConfig {
        items = List.copyOf(items);
        documents = List.copyOf(documents);
        properties = List.copyOf(properties);
    }

    /**
     * An item that the application asks for.
     *
     * @param item its name
     * @param version its version, null if it does not exist
     * @param gray whether a gray release gives the requested instance that version instead of the current one
     */
    public record Source(ItemName item, @Nullable Long version, boolean gray) {}

    /**
     * A property that an application ends up with.
     *
     * @param name its name
     * @param chosen the value that wins, with its origin
     * @param overridden the values that it overrides, highest precedence first
     * @param open placeholders in the value, direct or indirect, that only the application can resolve
     * @param otherNames the other spellings that the overridden values have
     */
    public record EffectiveProperty(String name, Origin chosen, List<Origin> overridden, List<String> open,
            List<String> otherNames) {
        public EffectiveProperty {
            overridden = List.copyOf(overridden);
            open = List.copyOf(open);
        }
    }

    /**
     * A value and where it is from.
     *
     * @param value the value as text
     * @param item the item
     * @param version the version of the item
     * @param gray whether that version was staged by a gray release
     * @param line line of its key, from 1
     * @param column column of its key, from 1
     */
    public record Origin(String value, ItemName item, long version, boolean gray, int line, int column) {}

    /**
     * A document that is inactive for an application, or whose activation only the application can decide.
     *
     * @param item name of the item
     * @param version the version of the item
     * @param number which document of the item, from 1
     * @param line where its condition is, or what is wrong with it, from 1
     * @param column column of that, from 1
     * @param active whether it is active, assuming the application has no other property sources
     * @param open its dependencies that only the application knows: {@code ${name}} for a placeholder, or a cloud
     *     platform
     * @param problem why the application does not start with it, null if it does
     * @param expected what would be right there, null if nothing is wrong
     */
    public record ConditionalDocument(ItemName item, long version, int number, int line, int column, boolean active,
            List<String> open, @Nullable String problem, @Nullable String expected) {
        public ConditionalDocument {
            open = List.copyOf(open);
        }
    }
}
