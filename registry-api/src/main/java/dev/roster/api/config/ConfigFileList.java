package dev.roster.api.config;

import java.util.List;

/**
 * What the files of an archive mean for a namespace.
 *
 * @param documents the texts of the items; they have not been validated
 * @param rest the entries that are ignored or cannot be read
 */
public record ConfigFileList(List<ConfigFileDocument> documents, List<ConfigImportItem> rest) {
    public ConfigFileList {
        documents = List.copyOf(documents);
        rest = List.copyOf(rest);
    }
}
