package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What came of an import or a copy, or would.
 *
 * @param namespace where to
 * @param source what the archive was read as; {@code roster} for a copy
 * @param recognizedBy how that is known, in words for people; null from members that do not tell
 * @param outerFolder the folder around everything, which was left out of the names; null if there is none
 * @param preview whether nothing was done
 * @param revision store revision of all changes; of what was looked at if there are none
 * @param created how many items are new
 * @param changed how many items get another version
 * @param unchanged how many items are there with this content already
 * @param skipped how many items are there with other content and stay
 * @param conflicting how many items are there with other content, for which it was not said what to do
 * @param malformed how many entries cannot be imported
 * @param ignored how many entries are no configuration
 * @param items what becomes of each entry: items by name, then the rest in the order of the archive
 * @param changeSet id of the change set that has the changes as drafts, null if none was made
 * @param rejections the running clients that will reject a document; null if none is known
 */
public record ConfigImportReport(String namespace, Source source, @Nullable String recognizedBy,
        @Nullable String outerFolder, boolean preview, long revision, int created, int changed, int unchanged,
        int skipped, int conflicting, int malformed, int ignored, List<ConfigImportItem> items,
        @Nullable Long changeSet, @Nullable List<ClientRejection> rejections) {

    /** Creates one without {@code rejections}. */
    public ConfigImportReport(String namespace, Source source, @Nullable String recognizedBy,
            @Nullable String outerFolder, boolean preview, long revision, int created, int changed, int unchanged,
            int skipped, int conflicting, int malformed, int ignored, List<ConfigImportItem> items,
            @Nullable Long changeSet) {
        this(namespace, source, recognizedBy, outerFolder, preview, revision, created, changed, unchanged, skipped,
                conflicting, malformed, ignored, items, changeSet, null);
    }

    public ConfigImportReport {
        items = List.copyOf(items);
    }

    /** Makes one of an import that made no change set. */
    public ConfigImportReport(String namespace, Source source, @Nullable String recognizedBy,
            @Nullable String outerFolder,
            boolean preview, long revision, int created, int changed, int unchanged, int skipped, int conflicting,
            int malformed, int ignored, List<ConfigImportItem> items) {
        this(namespace, source, recognizedBy, outerFolder, preview, revision, created, changed, unchanged, skipped,
                conflicting, malformed, ignored, items, null);
    }

    /** As it was before imports told how they know what an archive is. */
    public ConfigImportReport(String namespace, Source source, boolean preview, long revision, int created, int changed,
            int unchanged, int skipped, int conflicting, int malformed, int ignored, List<ConfigImportItem> items) {
        this(namespace, source, null, null, preview, revision, created, changed, unchanged, skipped, conflicting,
                malformed, ignored, items);
    }

    /** What an archive is an export of; on the wire in lower case. */
    public enum Source {
        ROSTER, NACOS, APOLLO, CONSUL, FILES
    }
}
