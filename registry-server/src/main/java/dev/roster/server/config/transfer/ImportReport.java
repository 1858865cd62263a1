package dev.roster.server.config.transfer;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.ImportReport.ImportedItem.Outcome;
import dev.roster.server.config.transfer.SourceOptions.ImportSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What came of an import, or would.
 *
 * @param namespace where to
 * @param source what it was read as
 * @param recognizedBy how that is known
 * @param outerFolder the folder around everything, which was left out; null if there is none
 * @param preview whether nothing was done
 * @param revision the store revision of all changes; of what was looked at if there are none
 * @param items what becomes of each entry: items by name, then malformed and ignored entries in the order of the archive
 * @param changeSet id of the change set that has the changes as drafts, null if none was made
 */
public record ImportReport(NamespaceName namespace, ImportSource source, String recognizedBy,
        @Nullable String outerFolder, boolean preview, long revision, List<ImportedItem> items,
        @Nullable Long changeSet) {
    public ImportReport {
        items = List.copyOf(items);
    }

    /** Returns how many entries have an outcome. */
    public long count(Outcome outcome) {
        return items.stream().filter(item -> item.outcome() == outcome).count();
    }

    /**
     * What becomes of one entry.
     *
     * @param entry where it was found: a path of the archive, a key, or an item of another namespace
     * @param name name of the item, null if it has none
     * @param outcome what becomes of it, or would
     * @param format its format, null if it is not imported
     * @param encoding what its bytes were read as, null likewise or if there were none
     * @param takenFor what it was taken for, or why it is no configuration; null if it is malformed
     * @param version the version that is current: made by the import, or there before; null if there is none (yet)
     * @param flaw why it is malformed, otherwise null
     */
    public record ImportedItem(String entry, @Nullable String name, Outcome outcome, @Nullable DocumentFormat format,
            @Nullable String encoding, @Nullable String takenFor, @Nullable Long version, @Nullable ImportError flaw) {

        /** What becomes of an entry. */
        public enum Outcome {
            /** There is no such item. */
            CREATED,
            /** The item gets another version. */
            CHANGED,
            /** The item has this content already. */
            UNCHANGED,
            /** The item is there with other content, and stays. */
            SKIPPED,
            /** The item is there with other content, and it was not said what to do. */
            CONFLICT,
            /** The entry cannot be imported. */
            MALFORMED,
            /** The entry is no configuration. */
            IGNORED
        }
    }
}
