package dev.roster.api.config;

import dev.roster.api.deletion.Deletion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a promotion or its preview. All secrets are masked.
 *
 * @param revision the store revision that was read; a promotion after a preview names it
 * @param changeSet the change set that was created, null for a preview and for Git
 * @param drafts the changes to the target's items, by name
 * @param rejections the running clients that will reject a document; null if none is known
 * @param git the branch or files that were asked for, else null
 * @param deletions of a preview: those that will need a confirmation, with their dependents; null if none will
 */
public record PromotionResult(long revision, @Nullable ChangeSet changeSet, List<PromotionDraft> drafts,
        @Nullable List<ClientRejection> rejections, @Nullable GitProposal git, @Nullable List<Deletion> deletions) {

    /** Creates one without {@code rejections} and {@code git}. */
    public PromotionResult(long revision, @Nullable ChangeSet changeSet, List<PromotionDraft> drafts) {
        this(revision, changeSet, drafts, null, null, null);
    }

    public PromotionResult {
        drafts = List.copyOf(drafts);
    }
}
