package dev.roster.console.editor;

import dev.roster.api.security.Permission;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.session.Rights;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Rollback, deletion and undeletion: changes without a text of their own. Each is shown first, and has the ways of an edit. */
@Controller
@RequestMapping("/console/ns/{ns}/configs/{item}/{path:rollback|delete|undelete}")
class UndoController {
    private final Submissions submissions;

    UndoController(Submissions submissions) {
        this.submissions = submissions;
    }

    /**
     * What a form asks for.
     *
     * @param base the version that its page showed as the last one
     * @param urgent whether to publish without review
     * @param reopens whether its page warned that the change set loses its approvals
     * @param accept the rejections that the user has confirmed
     */
    record Confirmation(long base, @Nullable Boolean urgent, @Nullable Boolean reopens, @Nullable String accept) {}

    /** @param to the version of a rollback */
    @GetMapping
    ModelAndView preview(@PathVariable String ns, @PathVariable String item, @PathVariable String path,
            @RequestParam(required = false) @Nullable Long to, @RequestParam(defaultValue = "0") long set,
            @RequestParam(defaultValue = "") String view, Rights rights, Api api, RedirectAttributes redirect) {
        return Undo.of(editable(api, ns, item, path, rights), path, to, set).preview(view.equals("split"), redirect);
    }

    @PostMapping
    ModelAndView submit(@PathVariable String ns, @PathVariable String item, @PathVariable String path,
            @RequestParam(required = false) @Nullable Long to, Confirmation form, NextStep step, Rights rights, Api api,
            RedirectAttributes redirect) {
        Undo undo = Undo.of(editable(api, ns, item, path, rights), path, to, step.set());
        Situation situation = undo.situation();
        boolean urgent = Boolean.TRUE.equals(form.urgent());
        EditFlaw flaw = undo.possible() && form.base() == undo.base()
                ? submissions.findFlaw(situation, undo.action(), step, urgent).orElse(null)
                : EditFlaw.outdated("undo.stale");
        if (flaw == null && situation.reopens() && !Boolean.TRUE.equals(form.reopens())) {
            flaw = EditFlaw.outdated("undo.reopens");
        }
        if (flaw == null && step.publishes(urgent) && !undo.impact().allows(form.accept())) {
            flaw = EditFlaw.unconfirmed();
        }
        if (flaw == null) {
            try {
                return submissions.submit(undo.item(), situation, undo.change(step), step, urgent, redirect);
            } catch (RefusedException e) {
                flaw = EditFlaw.of(e);
            }
        }
        return undo.again(step, flaw, redirect);
    }

    private static Item editable(Api api, String ns, String name, String path, Rights rights) {
        if (!path.equals("rollback") || !rights.mayUndo(ns, name)) {
            rights.require(Permission.EDIT_ITEMS, ns, name);
        }
        return new Item(api, ns, name);
    }
}
