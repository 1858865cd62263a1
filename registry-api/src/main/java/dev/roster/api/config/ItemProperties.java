package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the properties of an item, possibly with edits that are not published.
 *
 * @param version the base version
 * @param currentVersion the current version of the item; 0 if it is deleted
 * @param format the format of the content
 * @param conditions for each document its activation condition, such as a profile; empty if it has none
 * @param total how many properties there are
 * @param matching how many of them match the filter
 * @param offset how many matching ones come before this page
 * @param properties the page, in the order of the text
 * @param changeCount how many properties differ from the base version
 * @param changes the first 100 of these, whatever the filter
 * @param content the edited text, to be published as usual; null unless edits or a text were sent
 */
public record ItemProperties(long version, long currentVersion, ConfigFormat format, List<String> conditions, int total,
        int matching, int offset, List<ItemProperty> properties, int changeCount, List<ItemProperty> changes,
        @Nullable String content) {

    public ItemProperties {
        conditions = List.copyOf(conditions);
        properties = List.copyOf(properties);
        changes = List.copyOf(changes);
    }
}
