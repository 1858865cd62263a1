package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an import or a copy, or of its preview.
 *
 * @param namespace the target namespace
 * @param source what the archive was read as; {@code roster} for a copy
 * @param recognizedBy how the source was detected, as human-readable text; null from members that do not report it
 * @param outerFolder the common top-level folder, which was left out of the names; null if there is none
 * @param preview whether this is a preview, which changes nothing
 * @param revision store revision of all changes; the revision that was read if there are none
 * @param created how many items are new
 * @param changed how many items get another version
 * @param unchanged how many items already have this content
 * @param skipped how many items exist with different content and stay
 * @param conflicting how many items exist with different content, for which no resolution was specified
 * @param malformed how many entries cannot be imported
 * @param ignored how many entries are not configuration
 * @param items the outcome of each entry: items by name, then the rest in the order of the archive
 * @param changeSet id of the change set that has the changes as drafts, null if none was made
 * @param rejections the running clients that will reject a document; null if none is known
 */
public record ConfigImportReport(String namespace, Source source, @Nullable String recognizedBy,
        @Nullable String outerFolder, boolean preview, long revision, int created, int changed, int unchanged,
        int skipped, int conflicting, int malformed, int ignored, List<ConfigImportItem> items,
        @Nullable Long changeSet, @Nullable List<ClientRejection> rejections) {

    public ConfigImportReport {
        items = List.copyOf(items);
    }

    /** The system that an archive was exported from; on the wire in lower case. */
    public enum Source {
        ROSTER, NACOS, APOLLO, CONSUL, FILES
    }
}
