package dev.roster.console.editor;

import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.security.Permission;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.session.Rights;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The editor. Its form names the version that was edited and the text that was compared with it. If either is another one by the
 * time it is sent, the answer is the new comparison, and nothing is published.
 */
@Controller
@RequestMapping("/console/ns/{ns}/editor")
class EditorController {
    private final Submissions submissions;
    private final MessageSource messages;

    EditorController(Submissions submissions, MessageSource messages) {
        this.messages = messages;
        this.submissions = submissions;
    }

    /** @param version the text to begin with, also when the item was deleted since */
    @GetMapping
    ModelAndView open(@PathVariable String ns, @RequestParam(defaultValue = "") String item,
            @RequestParam(defaultValue = "") String name, @RequestParam(required = false) @Nullable Long version,
            @RequestParam(defaultValue = "0") long set, @RequestParam(required = false) @Nullable Way way,
            Rights rights, Api api) {
        String named = (item.isEmpty() ? name : item).strip();
        rights.require(Permission.EDIT_ITEMS, ns, named);
        Item edited = new Item(api, ns, item.strip());
        Situation situation = Situation.of(edited, set);
        NextStep step = NextStep.first(situation).by(way).forDraft(set, situation.draftSavedAt());
        Optional<EditForm> begun = Optional.empty();
        if (situation.draft() != null) {
            begun = edited.findDraft(set);
            step = begun.isPresent() ? step.seeing(situation, begun.get()) : step;
        } else if (version != null && !item.isBlank()) {
            begun = Optional.of(EditForm.of(named, situation.version(), edited.getVersion(version)));
        }
        EditorPage page = new EditorPage(edited,
                begun.orElseGet(() -> EditForm.of(named, situation.version(), situation.current())),
                step, messages);
        ModelAndView shown = begun.isPresent() ? page.checked(situation, false) : page.untouched(situation);
        // Nothing was asked for that could have been refused.
        shown.setStatus(HttpStatus.OK);
        return shown.addObject("opened", true);
    }

    /**
     * Checks and compares, and never changes anything.
     *
     * @param onto a version that the user has seen, and wants to replace without merging
     * @param replace the same for a draft, as {@link NextStep#seen}
     * @param merge whether to bring what was published or drafted meanwhile into the text instead
     * @param alone whether to leave the change set instead
     * @param live whether the script asks, which has the text and needs only what is said of it
     */
    @PostMapping
    ModelAndView check(@PathVariable String ns, EditForm form, NextStep step,
            @RequestParam(defaultValue = "false") boolean split, @RequestParam(required = false) @Nullable String view,
            @RequestParam(required = false) @Nullable Long onto,
            @RequestParam(required = false) @Nullable String replace,
            @RequestParam(defaultValue = "false") boolean alone, @RequestParam(defaultValue = "false") boolean merge,
            @RequestHeader(name = "Roster-Live-Check", defaultValue = "false") boolean live, Rights rights, Api api) {
        if (merge) {
            return merged(new Item(api, ns, form.name()), form, step).with(flawOfName(ns, form, rights)).checked(false);
        }
        NextStep next = replace == null ? step : step.forDraft(step.set(), replace);
        return new EditorPage(new Item(api, ns, form.name()), onto == null ? form : form.onto(onto),
                alone ? step.forDraft(0, "") : next, messages)
                .with(flawOfName(ns, form, rights)).checked(view == null ? split : view.equals("split"))
                .addObject("live", live);
    }

    private EditorPage merged(Item item, EditForm form, NextStep step) {
        EditorPage unmerged = new EditorPage(item, form, step, messages);
        try {
            return Overtaken.find(item, Situation.of(item, step.set()), form, step)
                    .map(found -> new EditorPage(item, found.merged(), found.step(), messages)).orElse(unmerged);
        } catch (GatewayException e) {
            return unmerged.with(EditFlaw.of(e));
        }
    }

    @PostMapping("/submit")
    ModelAndView submit(@PathVariable String ns, EditForm form, NextStep step,
            @RequestParam(defaultValue = "") String compared, @RequestParam(defaultValue = "false") boolean urgent,
            @RequestParam(defaultValue = "") String accept, @RequestParam(defaultValue = "") String passwords,
            @RequestParam(defaultValue = "") String keptName, @RequestParam(defaultValue = "false") boolean split,
            Rights rights, Api api, RedirectAttributes redirect) {
        Item item = new Item(api, ns, form.name());
        EditorPage again = new EditorPage(item, form, step, messages);
        EditFlaw ofName = flawOfName(ns, form, rights);
        if (ofName != null) {
            return again.with(ofName).checked(split);
        }
        if (form.meantName() != null && !keptName.equals(form.name())) {
            return again.checked(split).addObject("unanswered", true);
        }
        try {
            Situation situation = Situation.of(item, step.set());
            if (form.base() != situation.version() || situation.hasUnseenDraft(step)) {
                return again.checked(situation, split);
            }
            if (!compared.equals(form.fingerprint(situation))) {
                return again.checked(situation, split).addObject("uncompared", true);
            }
            Optional<EditFlaw> flaw = submissions.findFlaw(situation, Action.PUBLISH, step, urgent);
            if (flaw.isPresent()) {
                return again.with(flaw.get()).checked(situation, split);
            }
            EditForm sent = passwords.equals("encrypt") ? item.withPasswordsMarked(form) : form;
            if (step.publishes(urgent) && !Impact.of(item, sent.format(), sent.content()).allows(accept)) {
                return new EditorPage(item, sent, step, messages).with(EditFlaw.unconfirmed()).checked(situation,
                        split);
            }
            if (step.way() == Way.GRAY && !situation.rules().reviewRequired()) {
                return StepsController.proposal(item, situation, sent, step);
            }
            return submissions.submit(item, situation, sent.change(situation, step), step, urgent, redirect);
        } catch (GatewayException e) {
            return again.with(EditFlaw.of(e)).checked(split);
        }
    }

    private static @Nullable EditFlaw flawOfName(String ns, EditForm form, Rights rights) {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        if (form.name().isEmpty()) {
            return EditFlaw.of("name", "editor.flaw.name");
        }
        return rights.may(Permission.EDIT_ITEMS, ns, form.name())
                ? null
                : new EditFlaw(403, "name", "editor.flaw.right", null, null, null);
    }
}
