package dev.roster.console.changes;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSet.Status;
import dev.roster.api.config.ChangeSetVerdict;
import dev.roster.api.config.PublishRules;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.List;

/**
 * How far a change set is, and what is missing. The server says what the user may do.
 *
 * @param secretOutdated whether its secret has been changed since it was proposed
 * @param failing how many of the drafts that were checked would be refused
 */
record Progress(ChangeSet set, PublishRules rules, List<Draft> drafts, boolean secretOutdated, long failing,
        String user) {

    static PublishRules rules(String ns, Api api) {
        return api.ask(ApiCall.get("/namespaces/{namespace}/publish-rules", ns), PublishRules.class);
    }

    /** The end of the key of the sentence that the page begins with. */
    public String verdict() {
        if (!finished() && drafts.isEmpty() && set.secret() == null) {
            return "empty";
        }
        if (!finished() && secretOutdated) {
            return "secret-outdated";
        }
        if (needless()) {
            return "in-effect";
        }
        if (!is(Status.REJECTED) && blocked()) {
            return stale() > 0 ? "stale" : failing > 0 ? "failing" : "gray";
        }
        String ready = Boolean.TRUE.equals(set.gray()) ? "ready-gray" : "ready";
        return switch (set.status()) {
            case OPEN -> rules.reviewRequired() ? "unasked" : "ready";
            case IN_REVIEW, APPROVED -> missing() == 0 ? ready : awaitsUser() ? "yours" : "others";
            case REJECTED -> "rejected";
            case SCHEDULED -> set.failure() != null ? "held" : "scheduled";
            case PUBLISHED -> "published";
            case ABANDONED -> "abandoned";
        };
    }

    /** 0 while it is drafted, 1 in review, 2 when approved, 3 when it waits for its time, 4 at the end. */
    public int stage() {
        return switch (set.status()) {
            case OPEN -> 0;
            case IN_REVIEW, REJECTED -> 1;
            case APPROVED -> missing() > 0 ? 1 : 2;
            case SCHEDULED -> 3;
            case PUBLISHED, ABANDONED -> 4;
        };
    }

    public boolean finished() {
        return is(Status.PUBLISHED, Status.ABANDONED);
    }

    /** Whether review is part of its way. */
    public boolean reviewed() {
        return finished()
                ? approvals() >= rules.approvals()
                : rules.reviewRequired() || is(Status.IN_REVIEW) || !set.verdicts().isEmpty();
    }

    public long approvals() {
        return approvers().size();
    }

    private List<String> approvers() {
        return set.verdicts().stream().filter(verdict -> verdict.approved() && verdict.held() == null)
                .map(ChangeSetVerdict::reviewer).toList();
    }

    /** How many approvals are missing. A review ends with an approval, even if the rules have come to ask for fewer. */
    public long missing() {
        long missing = rules.approvals() - approvals();
        return is(Status.IN_REVIEW) ? Math.max(1, missing) : rules.reviewRequired() ? Math.max(0, missing) : 0;
    }

    public long stale() {
        return drafts.stream().filter(Draft::stale).count();
    }

    /** Whether a later change has done what a draft would do. */
    public boolean inEffect(Draft draft) {
        return set.inEffect() != null && set.inEffect().contains(draft.name());
    }

    public boolean needless() {
        return !drafts.isEmpty() && drafts.stream().allMatch(this::inEffect);
    }

    public long gray() {
        return drafts.stream().filter(draft -> draft.gray() != null).count();
    }

    public boolean blocked() {
        return failing > 0 || drafts.stream().anyMatch(Draft::blocked);
    }

    /** How many clients it reaches at least: one may follow several of the items. */
    public int clients() {
        return drafts.stream().mapToInt(Draft::clients).max().orElse(0);
    }

    public boolean may(String action) {
        return set.actions() != null && set.actions().contains(action);
    }

    /** Whether the user's approval would bring it further. */
    public boolean awaitsUser() {
        return may("approve") && !needless() && (!approvers().contains(user) || approvals() >= rules.approvals());
    }

    /** Whether it can become a gray release. */
    public boolean stepwise() {
        return drafts.size() == 1 && drafts.getFirst().writes() && drafts.getFirst().present() != null;
    }

    /** Whether the user can take a step that is asked about first; {@code item} is empty unless the step is about a draft. */
    public boolean offers(String step, String item) {
        boolean drafted = drafts.stream().anyMatch(draft -> draft.name().equals(item));
        return switch (step) {
            case "abandon", "reopen" -> may(step);
            case "remove" -> may("remove_draft") && drafted;
            case "part" -> may("publish") && drafted && drafts.size() > 1;
            case "emergency" -> may("publish_in_emergency") && !blocked();
            default -> false;
        };
    }

    private boolean is(Status... any) {
        return List.of(any).contains(set.status());
    }
}
