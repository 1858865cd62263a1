package dev.roster.server.config.transfer;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.ImportReport.ImportedItem.Outcome;
import dev.roster.server.config.transfer.SourceOptions.ImportSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of an import or a dry run.
 *
 * @param namespace the target namespace
 * @param source what it was read as
 * @param recognizedBy how the format was detected
 * @param outerFolder the folder around everything, which was left out; null if there is none
 * @param preview whether it was a dry run
 * @param revision the store revision of the changes, or the one that was read if there are none
 * @param items what becomes of each entry: items by name, then malformed and ignored entries in the order of the
 *     archive
 * @param changeSet id of the change set that has the changes as drafts, null if none was made
 * @param documents of a dry run, by item name; only of items that are new or differ, and only as many as fit
 */
public record ImportReport(NamespaceName namespace, ImportSource source, String recognizedBy,
        @Nullable String outerFolder, boolean preview, long revision, List<ImportedItem> items,
        @Nullable Long changeSet, Map<String, Documents> documents) {
    public ImportReport {
        items = List.copyOf(items);
        documents = Map.copyOf(documents);
    }

    /** An item's current document, empty if it has none, and the imported one. Secrets are masked. */
    public record Documents(String before, String after) {}

    /** Returns how many entries have an outcome. */
    public long count(Outcome outcome) {
        return items.stream().filter(item -> item.outcome() == outcome).count();
    }

    /**
     * The result for one entry.
     *
     * @param entry where it was found: a path of the archive, a key, or an item of another namespace
     * @param name name of the item, null if it has none
     * @param outcome what becomes of it, or would
     * @param format its format, null if it is not imported
     * @param encoding the detected encoding, null if it is not imported or was not decoded from bytes
     * @param takenFor how it was interpreted, or why it is ignored; null if it is malformed
     * @param version the version that is current: made by the import, or there before; null if there is none (yet)
     * @param flaw why it is malformed, otherwise null
     */
    public record ImportedItem(String entry, @Nullable String name, Outcome outcome, @Nullable DocumentFormat format,
            @Nullable String encoding, @Nullable String takenFor, @Nullable Long version, @Nullable ImportError flaw) {

        /** What becomes of an entry. */
        public enum Outcome {
            /** The item did not exist. */
            CREATED,
            /** The item gets another version. */
            CHANGED,
            /** The item has this content already. */
            UNCHANGED,
            /** The item exists with different content and is kept, also if only its own secrets may differ. */
            SKIPPED,
            /** The item exists with different content, and no conflict resolution was chosen. */
            CONFLICT,
            /** The entry cannot be imported. */
            MALFORMED,
            /** The entry is not configuration. */
            IGNORED
        }
    }
}
