package dev.roster.server.config.undo;

import dev.roster.server.config.ItemUndo;
import dev.roster.server.config.Publication;
import org.jspecify.annotations.Nullable;

/**
 * How a change is undone.
 *
 * @param revision the store revision of the preview that the caller saw; null to act on whatever is current
 * @param conflicts null rejects an undo that has any
 * @param restoreSecrets whether secrets get their earlier values too
 * @param enableFlags whether flags that are disabled now may be enabled
 * @param emergency why it cannot wait for review
 */
public record UndoOptions(boolean preview, @Nullable Long revision, @Nullable Resolution conflicts,
        boolean restoreSecrets,
        boolean enableFlags, @Nullable String comment, @Nullable String emergency) {

    public UndoOptions {
        Publication.checkComment(comment);
    }

    ItemUndo.Options forItems() {
        return new ItemUndo.Options(restoreSecrets, enableFlags, conflicts == Resolution.OVERWRITE);
    }

    /** What becomes of a conflict. */
    public enum Resolution {
        /** The property or item stays as it is. */
        KEEP,
        /** A later edit is lost. Other conflicts stay as they are. */
        OVERWRITE
    }
}
