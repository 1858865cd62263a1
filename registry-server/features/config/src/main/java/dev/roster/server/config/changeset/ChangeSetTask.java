package dev.roster.server.config.changeset;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.WriteRules;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.history.Decision;
import dev.roster.server.security.Caller;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a pending change set waits for from one user.
 *
 * @param comment the last comment of another user since this user's last entry in the history, null if there is none
 */
public record ChangeSetTask(Kind kind, @Nullable Decision comment) {

    /** What the user is to do. */
    public enum Kind {
        /** They wrote it, and it was rejected and has not been sent for review again. */
        CORRECT,
        /** It is approved. */
        PUBLISH,
        /** It is approved as a gray release. */
        START,
        /** A draft is out of date. */
        UPDATE,
        /** It is approved, but a draft no longer passes validation. */
        FIX,
        /** It is approved, but the gray release of one of its items must end first. */
        WAIT,
        /** They wrote it, and later changes have done all that it would do. */
        ABANDON,
        /** Their approval would bring it further. */
        REVIEW,
        /** They wrote it or took part, and another user has commented since. */
        REPLY
    }

    static Optional<ChangeSetTask> of(ReadView view, Caller caller, ChangeSet set, WriteRules rules) {
        List<Decision> history = ChangeSetKeys.history(set.key()).read(view);
        Decision comment = history.reversed().stream().takeWhile(one -> !one.by().equals(caller.name()))
                .filter(one -> one.comment() != null && switch (one.kind()) {
                    case COMMENTED, APPROVED, REJECTED -> true;
                    default -> false;
                }).findFirst().orElse(null);
        boolean wrote = Approvals.authors(view, set).contains(caller.name());
        Kind kind = null;
        boolean owns = wrote && ChangeSetAction.ABANDON.isAllowed(view, caller, set);
        boolean outdated = set.drafts().stream().anyMatch(draft -> Drafts.isOutdated(view, set, draft));
        if (outdated && set.drafts().stream().allMatch(draft -> Drafts.isInEffect(view, set, draft))) {
            kind = owns ? Kind.ABANDON : null;
        } else if (owns && isRejected(set, history)) {
            kind = Kind.CORRECT;
        } else if (owns && outdated && set.status() != Status.OPEN) {
            kind = Kind.UPDATE;
        } else if (set.status() == Status.APPROVED
                && (set.needsGrayRelease() ? ChangeSetAction.START_GRAY_RELEASE : ChangeSetAction.PUBLISH)
                        .isAllowed(view, caller, set)) {
            kind = outdated ? Kind.UPDATE : ofApproved(view, set, rules.previewing().judge(view, null));
        } else if (ChangeSetAction.APPROVE.isAllowed(view, caller, set) && lacksApproval(view, caller, set)) {
            kind = outdated ? Kind.UPDATE : Kind.REVIEW;
        } else if (comment != null && (wrote || history.stream().anyMatch(one -> one.by().equals(caller.name())))
                && ChangeSetAction.COMMENT.isAllowed(view, caller, set)) {
            kind = Kind.REPLY;
        }
        return Optional.ofNullable(kind).map(found -> new ChangeSetTask(found, comment));
    }

    private static Kind ofApproved(ReadView view, ChangeSet set, WriteRules.Judge judge) {
        List<ItemChange> changes = set.drafts().stream().map(draft -> Drafts.change(view, set, draft)).toList();
        if (changes.stream()
                .anyMatch(change -> change instanceof ItemChange.Publish publish && !judge.passes(publish))) {
            return Kind.FIX;
        }
        if (changes.stream().anyMatch(change -> new ConfigView(view).grayVersion(change.item()).isPresent())) {
            return Kind.WAIT;
        }
        return set.needsGrayRelease() ? Kind.START : Kind.PUBLISH;
    }

    private static boolean isRejected(ChangeSet set, List<Decision> history) {
        return set.status() == Status.REJECTED || (set.status() == Status.OPEN && history.reversed().stream()
                .takeWhile(one -> one.kind() != Decision.Kind.PROPOSED)
                .anyMatch(one -> one.kind() == Decision.Kind.REJECTED));
    }

    /** A review ends with an approval, even if the rules have come to ask for fewer than it has. */
    private static boolean lacksApproval(ReadView view, Caller caller, ChangeSet set) {
        List<String> approvers = Approvals.withHolds(view, set).verdicts().stream().filter(ChangeSet.Verdict::counts)
                .map(ChangeSet.Verdict::reviewer).toList();
        return !approvers.contains(caller.name())
                || approvers.size() >= NamespaceRules.read(view, set.key().namespace()).approvals();
    }
}
