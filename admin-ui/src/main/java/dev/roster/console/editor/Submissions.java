package dev.roster.console.editor;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetActionRequest;
import dev.roster.api.config.ChangeSetRequest;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.config.ConfigChanges;
import dev.roster.api.config.ConfigChangesRequest;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.DraftRequest;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.RollbackRequest;
import dev.roster.api.config.UndeleteRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.ConfirmationNeededException;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Moments;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Sends a change on the way that was chosen for it, and leads to the page where it goes on. */
@Component
class Submissions {
    /** The limits of the API. */
    private static final Duration MAX_AHEAD = Duration.ofDays(366);
    private static final int MAX_TITLE_CHARS = 200;

    private final Moments moments;
    private final MessageSource messages;

    Submissions(Moments moments, MessageSource messages) {
        this.moments = moments;
        this.messages = messages;
    }

    /**
     * Says why a step cannot be taken, before any part of it is done.
     *
     * @param urgent whether the user asks to publish without review
     */
    Optional<EditFlaw> findFlaw(Situation situation, Action action, NextStep step, boolean urgent) {
        if (step.set() != situation.setId()) {
            return Optional.of(EditFlaw.outdated("editor.flaw.set-ended"));
        }
        if (situation.hasUnseenDraft(step)) {
            return Optional.of(EditFlaw.outdated("editor.flaw.draft"));
        }
        if (!(urgent ? situation.isFree() : situation.isOpen(step.way(), action))) {
            return Optional.of(EditFlaw.outdated("editor.flaw.way"));
        }
        if (urgent) {
            return step.emergency().isEmpty()
                    ? Optional.of(EditFlaw.of("emergency", "editor.flaw.emergency"))
                    : Optional.empty();
        }
        if (joins(step) && joined(situation, step).isEmpty()) {
            return Optional.of(EditFlaw.outdated("editor.flaw.into"));
        }
        Instant now = moments.now();
        if (step.way() == Way.SCHEDULE
                && moments.parse(step.at()).filter(at -> at.isAfter(now) && at.isBefore(now.plus(MAX_AHEAD)))
                        .isEmpty()) {
            return Optional.of(EditFlaw.of("at", "editor.flaw.at"));
        }
        return Optional.empty();
    }

    /** Takes a step in which no flaw was found. */
    ModelAndView submit(Item item, Situation situation, ConfigChangeRequest change, NextStep step, boolean urgent,
            RedirectAttributes redirect) {
        if (urgent || step.way() == Way.PUBLISH) {
            long version = publish(item, change, urgent ? step.emergency() : null);
            if (situation.planned() && version > 0
                    && item.api()
                            .find(item.get("/gray-releases/" + version), GrayRelease.class, "gray-release-not-found")
                            .isPresent()) {
                Flash.done(redirect, "changes.staged");
                return item.redirect("/releases/{item}/" + version, redirect);
            }
            String done = "way.done." + change.action();
            Flash.done(redirect, done, item.name(), version,
                    Objects.requireNonNullElse(change.toVersion(), 0L));
            return item.redirect(change.action() == Action.DELETE ? "/configs" : "/configs/{item}", redirect);
        }
        ChangeSet set = save(item, situation, change, step);
        boolean review = step.way() != Way.SCHEDULE || situation.rules().reviewRequired();
        try {
            if (step.way() != Way.DRAFT) {
                item.api().tell(ApiCall.post(Item.SETS + "/{changeSet}/actions", item.namespace(), set.id())
                        .replacing(set.number())
                        .body(new ChangeSetActionRequest(
                                review
                                        ? ChangeSetActionRequest.Action.REQUEST_REVIEW
                                        : ChangeSetActionRequest.Action.SCHEDULE,
                                null,
                                step.way() == Way.SCHEDULE ? moments.parse(step.at()).orElseThrow() : null, null, null,
                                step.way() == Way.GRAY ? true : null)));
            }
            String saved = "way.saved." + (review && step.way() == Way.SCHEDULE ? Way.REVIEW : step.way());
            Flash.done(redirect, saved, item.name(), set.id());
        } catch (GatewayException | ConfirmationNeededException e) {
            // The text is safe by now. Showing the form again would lead to a second change set.
            Flash.problem(redirect, "way.saved.only", item.name(), set.id());
        }
        return item.redirect("/changes/" + set.id(), redirect);
    }

    /** Returns the new version; 0 for a deletion. Single operations come first, since the audit log names them better. */
    private static long publish(Item item, ConfigChangeRequest change, @Nullable String emergency) {
        Api api = item.api();
        long base = Objects.requireNonNull(change.expectedVersion());
        if (change.action() == Action.DELETE && change.comment() == null && emergency == null) {
            api.tell(ApiCall.delete(Item.PATH, item.namespace(), item.name()).replacing(base));
            return 0;
        }
        ApiCall single = switch (Objects.requireNonNull(change.action())) {
            case PUBLISH -> ApiCall.put(Item.PATH, item.namespace(), item.name())
                    .body(new PublishRequest(change.format(), change.content(), change.comment(), emergency));
            case ROLL_BACK ->
                item.post("/rollback").body(new RollbackRequest(change.toVersion(), change.comment(), emergency));
            case UNDELETE ->
                emergency == null ? item.post("/undelete").body(new UndeleteRequest(change.comment())) : null;
            case DELETE -> null;
        };
        if (single != null) {
            return api.ask(single.replacing(base), ConfigItem.class).version();
        }
        ApiCall list = ApiCall.post("/namespaces/{namespace}/config-changes", item.namespace())
                .body(new ConfigChangesRequest(List.of(change), emergency));
        return api.ask(list, ConfigChanges.class).changes().getFirst().version().version();
    }

    private ChangeSet save(Item item, Situation situation, ConfigChangeRequest change, NextStep step) {
        ChangeSet edited = situation.set();
        if (edited != null) {
            return saveDraft(item, edited.id(), edited.number(), change);
        }
        if (joins(step)) {
            return saveDraft(item, step.into(), joined(situation, step).orElseThrow().number(), change);
        }
        boolean titled = !step.comment().isEmpty() && step.comment().length() <= MAX_TITLE_CHARS;
        String title = titled ? step.comment() : message("way.title." + change.action(), item.name());
        return item.api().ask(
                ApiCall.post(Item.SETS, item.namespace()).body(new ChangeSetRequest(title, null, List.of(change))),
                ChangeSet.class);
    }

    private static boolean joins(NextStep step) {
        return step.into() != 0 && (step.way() == Way.REVIEW || step.way() == Way.DRAFT);
    }

    private static Optional<ChangeSetSummary> joined(Situation situation, NextStep step) {
        return situation.joinable().stream().filter(set -> set.id() == step.into()).findFirst();
    }

    private static ChangeSet saveDraft(Item item, long set, long number, ConfigChangeRequest change) {
        DraftRequest draft = new DraftRequest(change.action(), change.expectedVersion(), change.format(),
                change.content(), change.toVersion(), change.comment());
        return item.api()
                .ask(ApiCall.put(Item.DRAFT, item.namespace(), set, item.name()).query("reopen", true).replacing(number)
                        .body(draft),
                        ChangeSet.class);
    }

    private String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
