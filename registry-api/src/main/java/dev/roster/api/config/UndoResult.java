package dev.roster.api.config;

import dev.roster.api.deletion.Deletion;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of an undo or its preview.
 *
 * @param revision the store revision of the change, or the one that was read
 * @param review whether it needs a review, and so is not published at once
 * @param changeSet the change set that awaits that review; null for a preview
 * @param changes by item
 * @param conflicts what the request must resolve
 * @param kept the secrets and disabled flags that stay as they are
 * @param rejections of a preview: the running clients that will reject a document
 * @param deletions of a preview: those that need a confirmation, with their dependents; null if none does
 * @param companions of a preview for one version: up to 20 versions of other items that were published with it, or null
 */
public record UndoResult(long revision, boolean review, @Nullable Long changeSet, List<PreviewedChange> changes,
        List<UndoNote> conflicts, List<UndoNote> kept, List<ClientRejection> rejections,
        @Nullable List<Deletion> deletions, @Nullable Map<String, Long> companions) {

    public UndoResult {
        changes = List.copyOf(changes);
        conflicts = List.copyOf(conflicts);
        kept = List.copyOf(kept);
        rejections = List.copyOf(rejections);
    }
}
