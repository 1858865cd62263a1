package dev.roster.api.config;

import java.util.List;

/**
 * What the files of an archive mean for a namespace.
 *
 * @param documents the texts of the items; they have not been validated
 * @param rest the entries that are ignored or cannot be read
 */
public record ConfigFileList(List<Document> documents, List<ConfigImportItem> rest) {
    public ConfigFileList {
        documents = List.copyOf(documents);
        rest = List.copyOf(rest);
    }

    /**
     * The text of an item.
     *
     * @param entry the path of its file; of the first one, if several are joined
     * @param item name of the item
     * @param format its format
     * @param content the text, with secrets as the file has them
     */
    public record Document(String entry, String item, ConfigFormat format, String content) {}
}
