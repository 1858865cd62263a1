package dev.roster.server.config.undo;

import dev.roster.server.config.ItemDifference;
import dev.roster.server.config.ItemUndo.Note;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an undo or its preview.
 *
 * @param revision the store revision of the change, or the one that was read
 * @param review whether it needs a review, and so is not published at once
 * @param changeSet the change set that awaits that review; null for a preview
 * @param changes by item
 * @param conflicts what is not undone unless the request resolves it
 * @param kept the secrets and disabled flags that stay as they are
 */
public record Undone(long revision, boolean review, @Nullable Long changeSet, List<ItemDifference> changes,
        List<Note> conflicts,
        List<Note> kept) {}
