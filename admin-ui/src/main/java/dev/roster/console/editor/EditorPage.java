package dev.roster.console.editor;

import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.layout.ServerTexts;
import dev.roster.console.stores.References;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.servlet.ModelAndView;

/** Makes the page of the editor for one request. Whatever the server answers, the page holds all that was typed. */
final class EditorPage {
    private final ModelAndView page = new ModelAndView("console/editor/editor");
    private final Item item;
    private final EditForm form;
    private final NextStep step;
    private final ServerTexts texts;
    private @Nullable EditFlaw flaw;

    EditorPage(Item item, EditForm form, NextStep step, MessageSource messages) {
        this.texts = new ServerTexts(messages);
        this.item = item;
        this.form = form;
        this.step = step;
        page.addObject("form", form).addObject("step", step).addObject("name", form.name())
                .addObject("formats", ConfigFormat.values()).addObject("ready", false)
                .addObject("verdict", "editor.verdict.unchecked");
    }

    /** Says why the page is shown again. The first reason counts. */
    EditorPage with(@Nullable EditFlaw reason) {
        if (flaw == null && reason != null) {
            flaw = reason;
            page.setStatus(HttpStatusCode.valueOf(reason.status()));
            page.addObject("flaw", reason).addObject("excerpt",
                    form.hasSecrets() ? null : Excerpt.of(form.content(), reason.line(), reason.column()));
            if (reason.field().equals("content")) {
                page.addObject("assistance", Assistance.of(form, reason, texts));
            }
        }
        return this;
    }

    /** The page before anything was changed. */
    ModelAndView untouched(Situation situation) {
        show(situation);
        return page.addObject("verdict", situation.current() == null ? "editor.verdict.new" : "editor.verdict.open");
    }

    /** The page with what the text would do now, as far as the server tells. */
    ModelAndView checked(boolean split) {
        if (flaw != null && (flaw.away() || flaw.field().equals("name"))) {
            return page;
        }
        try {
            return checked(Situation.of(item, step.set()), split);
        } catch (GatewayException e) {
            return with(EditFlaw.of(e)).page;
        }
    }

    ModelAndView checked(Situation situation, boolean split) {
        show(situation);
        boolean draft = situation.hasUnseenDraft(step);
        // A text that is published already, as after an answer that got lost, has nothing to merge.
        if (draft || (form.base() != situation.version() && !form.isSameAs(situation.current()))) {
            page.setStatus(HttpStatus.CONFLICT);
            return page.addObject("behind", draft ? "draft" : situation.current() == null ? "deleted" : "version")
                    .addObject("overtaken", Overtaken.find(item, situation, form, step).orElse(null))
                    .addObject("verdict", draft ? "editor.verdict.behind-draft" : "editor.verdict.behind");
        }
        Preview preview = Preview.of(item, form, situation, split);
        with(preview.flaw());
        // Publishing finds more than a check does: secrets at the wrong place.
        boolean broken = flaw != null && flaw.field().equals("content");
        ConfigCheck check = preview.check();
        Impact impact = Impact.NONE;
        if (check != null && !broken) {
            impact = preview.unchanged() ? impact : Impact.of(form.name(), form.content(), check, situation.clients());
            page.addObject("assistance", Assistance.of(form, check, situation.clients(), texts));
        }
        boolean ready = preview.publishable() && !preview.unchanged() && !broken;
        return page.addObject("form", form.onto(situation.version())).addObject("preview", preview)
                .addObject("ready", ready).addObject("compared", ready ? form.fingerprint(situation) : "")
                .addObject("impact", impact).addObject("verdict", ready && impact.rejects(form.name())
                        ? "editor.verdict.rejected"
                        : verdict(situation, preview.unchanged(), ready));
    }

    private void show(Situation situation) {
        page.addObject("situation", situation).addObject("offers", situation.offers(step.way(), Action.PUBLISH));
        page.addObject("references", References.of(item.api(), item.namespace(), item.name(),
                Optional.ofNullable(situation.current()).map(ConfigItem::content).stream()));
        if (step.set() != situation.setId()) {
            with(EditFlaw.outdated("editor.flaw.set-ended"));
            page.addObject("step", step.forDraft(0, ""));
        }
    }

    private static String verdict(Situation situation, boolean unchanged, boolean ready) {
        if (unchanged) {
            return "editor.verdict.same";
        }
        if (!ready) {
            return "editor.verdict.refused";
        }
        if (situation.refusesEdits()) {
            return "git.editor.verdict";
        }
        if (situation.isOpen(Way.PUBLISH, Action.PUBLISH)) {
            return "editor.verdict.publish";
        }
        return situation.rules().reviewRequired() ? "editor.verdict.review" : "editor.verdict.draft";
    }
}
