package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet.About;
import org.jspecify.annotations.Nullable;

/**
 * How an archive is read and what is done with it.
 *
 * @param archive what is said of the archive
 * @param conflict what becomes of items that are there with other content
 * @param preview whether only to tell what would be done
 * @param skipMalformed whether to import the rest when some of it is malformed
 * @param comment comment of the versions, null for none
 * @param changeSet the change set that is made of the changes instead of publishing them, null to publish
 */
public record ImportOptions(SourceOptions archive, ConflictChoice conflict, boolean preview, boolean skipMalformed,
        @Nullable String comment, @Nullable About changeSet) {

    /** What holds when nothing is said. */
    public static final ImportOptions DEFAULT = new ImportOptions(SourceOptions.DEFAULT, ConflictChoice.FAIL, false,
            false, null);

    /** Refuses what cannot be, with {@link InvalidArgumentException}. */
    public ImportOptions {
        Publication.checkComment(comment);
        if (changeSet != null && conflict == ConflictChoice.OVERWRITE) {
            throw new InvalidArgumentException("conflict", "overwrite",
                    "fail, skip or new_version: a change set keeps the history");
        }
    }

    /** Makes those of an import that publishes. */
    public ImportOptions(SourceOptions archive, ConflictChoice conflict, boolean preview, boolean skipMalformed,
            @Nullable String comment) {
        this(archive, conflict, preview, skipMalformed, comment, null);
    }

    /** Returns the same, making a change set with this title; publishing if it is null. */
    public ImportOptions asChangeSet(@Nullable String title) {
        return new ImportOptions(archive, conflict, preview, skipMalformed, comment,
                title == null ? null : new About(title, null));
    }

    /** Returns the same with another choice for conflicts. */
    public ImportOptions with(ConflictChoice choice) {
        return new ImportOptions(archive, choice, preview, skipMalformed, comment, changeSet);
    }

    /** Returns the same for another archive. */
    public ImportOptions with(SourceOptions other) {
        return new ImportOptions(other, conflict, preview, skipMalformed, comment, changeSet);
    }

    /** Returns the same, only to tell what would be done. */
    public ImportOptions asPreview() {
        return new ImportOptions(archive, conflict, true, skipMalformed, comment, changeSet);
    }

    /** Returns the same, importing what is not malformed. */
    public ImportOptions skippingMalformed() {
        return new ImportOptions(archive, conflict, preview, true, comment, changeSet);
    }

    /** What becomes of an item that is there with other content. */
    public enum ConflictChoice {
        /** Nothing is imported at all. */
        FAIL,
        /** It stays as it is. */
        SKIP,
        /** What is imported becomes its next version; its history stays. */
        NEW_VERSION,
        /** What is imported becomes its next version, and the versions before it are forgotten. */
        OVERWRITE
    }
}
