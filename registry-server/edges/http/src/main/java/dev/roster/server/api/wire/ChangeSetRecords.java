package dev.roster.server.api.wire;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ChangeSetVerdict;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.HistoryEntry;
import dev.roster.api.config.PublishedDraft;
import dev.roster.api.secrets.ProposedSecret;
import dev.roster.api.secrets.SecretChangeRequest;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet.DraftEntry;
import dev.roster.server.config.changeset.ChangeSet.Schedule;
import dev.roster.server.config.changeset.ChangeSetAction;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.reference.SecretChange;
import dev.roster.server.history.Decision;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Change sets, as records of the API. */
public final class ChangeSetRecords {
    private ChangeSetRecords() {}

    /** Returns a change set, without its documents. */
    public static ChangeSet set(dev.roster.server.config.changeset.ChangeSet set) {
        return set(set, null, null, null, (_, _) -> Optional.empty());
    }

    public static HistoryEntry entry(Decision decision) {
        Decision.Step step = decision.step();
        return new HistoryEntry(decision.kind().name().toLowerCase(Locale.ROOT), decision.by(),
                decision.person().isEmpty() ? null : decision.person(),
                decision.at(), decision.comment(), step == null ? null : step.number(),
                step == null ? null : step.percent());
    }

    public static ChangeSet set(dev.roster.server.config.changeset.ChangeSet set, @Nullable List<Decision> history,
            @Nullable List<ChangeSetAction> actions, @Nullable List<ItemName> inEffect,
            BiFunction<ItemName, Long, Optional<ReleaseEntry>> undos) {
        SecretChange secret = set.about().secret();
        ChangeSetKey key = set.key();
        Schedule schedule = set.schedule();
        return new ChangeSet(key.namespace().value(), key.id(), set.number(), set.about().title(),
                set.about().description(), status(set), set.author(), set.createdAt(), set.updatedBy(), set.updatedAt(),
                set.drafts().stream().map(entry -> draft(entry, null)).toList(),
                set.verdicts().stream()
                        .map(verdict -> new ChangeSetVerdict(verdict.reviewer(), verdict.approved(), verdict.comment(),
                                verdict.at(),
                                verdict.held() == null ? null : verdict.held().name().toLowerCase(Locale.ROOT)))
                        .toList(),
                schedule == null ? null : schedule.at(), schedule == null ? null : schedule.by(), set.failure(),
                set.published().stream().map(one -> new PublishedDraft(one.item().value(), one.version(),
                        undos.apply(one.item(), one.version()).map(ConfigRecords::version).orElse(null))).toList(),
                history == null ? null : history.stream().map(ChangeSetRecords::entry).toList(),
                secret == null
                        ? null
                        : new ProposedSecret(secret.name().path(),
                                SecretChangeRequest.Action.valueOf(secret.action().name()),
                                secret.baseNumber(), secret.fields(), secret.sharedWith()),
                names(actions), set.about().gray() ? true : null,
                inEffect == null ? null : inEffect.stream().map(ItemName::value).toList(),
                history == null ? null : Math.max(0, ChangeSets.MAX_CONVERSATION - history.size()));
    }

    private static @Nullable List<String> names(@Nullable List<ChangeSetAction> actions) {
        return actions == null ? null : actions.stream().map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
    }

    /** Returns a change set as a list shows it. */
    public static ChangeSetSummary summary(dev.roster.server.config.changeset.ChangeSet set) {
        return summary(set, null);
    }

    public static ChangeSetSummary summary(dev.roster.server.config.changeset.ChangeSet set,
            @Nullable List<ChangeSetAction> actions) {
        ChangeSetKey key = set.key();
        Schedule schedule = set.schedule();
        return new ChangeSetSummary(key.namespace().value(), key.id(), set.number(), set.about().title(), status(set),
                set.author(), set.updatedAt(), set.drafts().size(), schedule == null ? null : schedule.at(),
                set.items().stream().map(ItemName::value).toList(),
                (int) set.verdicts().stream().filter(verdict -> verdict.counts()).count(), set.failure(),
                names(actions));
    }

    /** Returns a draft, with its document if one is given. */
    public static ChangeSetDraft draft(DraftEntry entry, @Nullable String content) {
        DocumentFormat format = entry.format();
        ConfigChangeRequest.Action action = switch (entry.action()) {
            case PUBLISH -> ConfigChangeRequest.Action.PUBLISH;
            case ROLL_BACK -> ConfigChangeRequest.Action.ROLL_BACK;
            case DELETE -> ConfigChangeRequest.Action.DELETE;
            case UNDELETE -> ConfigChangeRequest.Action.UNDELETE;
        };
        return new ChangeSetDraft(entry.item().value(), action, entry.baseVersion(),
                format == null ? null : ConfigRecords.format(format), content, entry.toVersion(), entry.comment(),
                entry.savedBy(), entry.savedAt());
    }

    private static ChangeSet.Status status(dev.roster.server.config.changeset.ChangeSet set) {
        return switch (set.status()) {
            case OPEN -> ChangeSet.Status.OPEN;
            case IN_REVIEW -> ChangeSet.Status.IN_REVIEW;
            case APPROVED -> ChangeSet.Status.APPROVED;
            case REJECTED -> ChangeSet.Status.REJECTED;
            case SCHEDULED -> ChangeSet.Status.SCHEDULED;
            case PUBLISHED -> ChangeSet.Status.PUBLISHED;
            case ABANDONED -> ChangeSet.Status.ABANDONED;
        };
    }
}
