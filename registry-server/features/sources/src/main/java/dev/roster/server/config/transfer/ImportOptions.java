package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet.About;
import org.jspecify.annotations.Nullable;

/**
 * How an archive is read and what is done with it.
 *
 * @param archive how to read the archive
 * @param conflict how to handle existing items with different content
 * @param preview whether this is a dry run
 * @param skipMalformed whether to import the rest when some of it is malformed
 * @param comment comment of the versions, null for none
 * @param changeSet the change set to create instead of publishing, null to publish
 * @param documentsOf the one item whose documents a dry run returns, null for as many as fit
 */
public record ImportOptions(SourceOptions archive, ConflictChoice conflict, boolean preview, boolean skipMalformed,
        @Nullable String comment, @Nullable About changeSet, @Nullable ItemName documentsOf) {

    public static final ImportOptions DEFAULT = new ImportOptions(SourceOptions.DEFAULT, ConflictChoice.FAIL, false,
            false, null);

    /** Rejects an invalid comment or combination with {@link InvalidArgumentException}. */
    public ImportOptions {
        Publication.checkComment(comment);
        if (changeSet != null && conflict == ConflictChoice.OVERWRITE) {
            throw new InvalidArgumentException("conflict", "overwrite",
                    "fail, skip or new_version: a change set keeps the history");
        }
    }

    /** Creates options for an import that publishes directly. */
    public ImportOptions(SourceOptions archive, ConflictChoice conflict, boolean preview, boolean skipMalformed,
            @Nullable String comment) {
        this(archive, conflict, preview, skipMalformed, comment, null, null);
    }

    /** Returns a copy that creates a change set with this title, or publishes if it is null. */
    public ImportOptions asChangeSet(@Nullable String title) {
        return new ImportOptions(archive, conflict, preview, skipMalformed, comment,
                title == null ? null : new About(title, null), documentsOf);
    }

    public ImportOptions with(ConflictChoice choice) {
        return new ImportOptions(archive, choice, preview, skipMalformed, comment, changeSet, documentsOf);
    }

    public ImportOptions with(SourceOptions other) {
        return new ImportOptions(other, conflict, preview, skipMalformed, comment, changeSet, documentsOf);
    }

    /** Returns a copy whose dry run has the documents of this item, or as many as fit if it is null. */
    public ImportOptions withDocumentsOf(@Nullable String item) {
        if (item != null && !ItemName.isValid(item)) {
            throw new InvalidArgumentException("documentsOf", item, "the name of an item");
        }
        return new ImportOptions(archive, conflict, preview, skipMalformed, comment, changeSet,
                item == null ? null : new ItemName(item));
    }

    /** Returns a copy for a dry run. */
    public ImportOptions asPreview() {
        return new ImportOptions(archive, conflict, true, skipMalformed, comment, changeSet, documentsOf);
    }

    /** Returns a copy that skips malformed entries. */
    public ImportOptions skippingMalformed() {
        return new ImportOptions(archive, conflict, preview, true, comment, changeSet, documentsOf);
    }

    /** How to handle an existing item with different content. */
    public enum ConflictChoice {
        /** Nothing is imported at all. */
        FAIL,
        /** It stays as it is. */
        SKIP,
        /** What is imported becomes its next version; its history stays. */
        NEW_VERSION,
        /** What is imported becomes its next version, and its earlier versions are deleted. */
        OVERWRITE
    }
}
