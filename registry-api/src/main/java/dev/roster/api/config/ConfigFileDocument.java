package dev.roster.api.config;

import java.util.Map;

/**
 * The text that a file gives an item.
 *
 * @param entry the path of its file; of the first one, if several are joined
 * @param item name of the item
 * @param format its format
 * @param content the text, with secrets as the file has them
 * @param labels those to give the item when it is published, so that an export has the file's name
 */
public record ConfigFileDocument(String entry, String item, ConfigFormat format, String content,
        Map<String, String> labels) {
    public ConfigFileDocument {
        labels = Map.copyOf(labels);
    }
}
