package dev.roster.server.config.effective;

import dev.roster.server.config.ItemName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a draft changes, and which of its changes applications would not get.
 *
 * @param comparison the current version's properties against the draft's
 * @param overridden the changed properties that do not reach an application
 * @param uncertainLines the lines of changed properties that depend on a document which was not evaluated for a reader
 */
public record DraftReview(Comparison comparison, List<Overridden> overridden, List<Integer> uncertainLines) {
    public DraftReview {
        overridden = List.copyOf(overridden);
        uncertainLines = List.copyOf(uncertainLines);
    }

    /**
     * A property of a draft that does not reach an application.
     *
     * @param line its line in the draft
     * @param by the item that wins, which is the draft's own for a later document; null if its document is inactive
     * @param byLine the line in that item, 0 if there is none
     */
    public record Overridden(Target target, String name, int line, @Nullable ItemName by, int byLine) {}
}
