package dev.roster.api.config;

/**
 * The text that a file gives an item.
 *
 * @param entry the path of its file; of the first one, if several are joined
 * @param item name of the item
 * @param format its format
 * @param content the text, with secrets as the file has them
 */
public record ConfigFileDocument(String entry, String item, ConfigFormat format, String content) {}
