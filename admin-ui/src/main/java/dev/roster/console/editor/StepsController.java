package dev.roster.console.editor;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ClientState;
import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.ItemClient;
import dev.roster.api.registry.Instance;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.delivery.States;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.Rights;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Asks for the steps of a gray release and begins it, with the text of the editor or the only draft of a change set. */
@Controller
@RequestMapping("/console/ns/{ns}/editor/steps")
class StepsController {
    private final MessageSource messages;

    StepsController(MessageSource messages) {
        this.messages = messages;
    }

    @GetMapping
    ModelAndView ofChangeSet(@PathVariable String ns, @RequestParam String item, @RequestParam long set, Rights rights,
            Api api, RedirectAttributes redirect) {
        rights.require(Permission.EDIT_ITEMS, ns, item);
        Item released = new Item(api, ns, item);
        Situation situation = Situation.of(released, set);
        EditForm form = canBegin(situation) ? released.findDraft(set).orElse(null) : null;
        if (form == null || form.base() != situation.version()) {
            Flash.problem(redirect, "steps.not-ready");
            return released.redirect("/changes/" + set, redirect);
        }
        return proposal(released, situation, form, NextStep.first(situation));
    }

    @PostMapping
    ModelAndView start(@PathVariable String ns, EditForm form, NextStep step,
            @RequestParam(defaultValue = "") String compared, @RequestParam Map<String, String> fields, Rights rights,
            Api api, RedirectAttributes redirect) {
        rights.require(Permission.EDIT_ITEMS, ns, form.name());
        Item item = new Item(api, ns, form.name());
        Steps steps = Steps.of(fields);
        ModelAndView again = page(form, step, compared, steps);
        try {
            Situation situation = Situation.of(item, step.set());
            boolean open = step.set() == 0 ? situation.isOpen(Way.PUBLISH, Action.PUBLISH) : canBegin(situation);
            if (!open || form.base() != situation.version() || situation.hasUnseenDraft(step)
                    || !compared.equals(form.fingerprint(situation))) {
                return new EditorPage(item, form, step, messages).with(EditFlaw.outdated("steps.outdated")).checked(
                        situation,
                        false);
            }
            Impact impact = Impact.of(item, form.format(), form.content());
            compare(again, situation, form).addObject("impact", impact);
            if (fields.containsKey("longer")) {
                return again;
            }
            Optional<EditFlaw> flaw = steps.findFlaw();
            if (flaw.isPresent()) {
                return refused(again, flaw.get());
            }
            if (!impact.allows(fields.get("accept"))) {
                return refused(again, EditFlaw.unconfirmed());
            }
            GrayRelease release = api.ask(item.post("/gray-releases").replacing(form.base())
                    .body(steps.request(step.set(), form.change(situation, step))), GrayRelease.class);
            Flash.done(redirect, "steps.done", item.name(), release.version());
            return item.redirect("/releases/{item}/" + release.version(), redirect);
        } catch (GatewayException e) {
            EditFlaw flaw = EditFlaw.of(e);
            return flaw.field().isEmpty()
                    ? refused(again, flaw)
                    : new EditorPage(item, form, step, messages).with(flaw).checked(false);
        }
    }

    /** The page with steps that begin at a client without errors, if possible one that needs no restart. */
    static ModelAndView proposal(Item item, Situation situation, EditForm form, NextStep step) {
        Steps steps = situation.clients().named().stream().filter(client -> client.errors().isEmpty())
                .min(Comparator.comparing(client -> client.state() == ClientState.NEEDS_RESTART))
                .map(client -> Steps.proposal(States.id(client), zone(item, client)))
                .orElseGet(() -> Steps.proposal(null, null));
        return compare(page(form, step, form.fingerprint(situation), steps), situation, form)
                .addObject("impact", Impact.of(item, form.format(), form.content()));
    }

    private static @Nullable String zone(Item item, ItemClient client) {
        String service = client.service() == null ? client.application() : client.service();
        if (service == null) {
            return null;
        }
        try {
            return item.api().ask(ApiCall.get("/namespaces/{namespace}/services/{service}/instances/{instance}",
                    item.namespace(), service, States.id(client)), Instance.class).zone();
        } catch (RefusedException e) {
            // A client need not be registered, and an editor of items need not see services.
            return null;
        }
    }

    private static boolean canBegin(Situation situation) {
        ChangeSet set = situation.set();
        return set != null && set.drafts().size() == 1 && situation.current() != null && situation.release() == null
                && set.actions() != null && set.actions().contains("start_gray_release");
    }

    private static ModelAndView page(EditForm form, NextStep step, String compared, Steps steps) {
        return new ModelAndView("console/editor/steps",
                Map.of("form", form, "step", step, "compared", compared, "steps", steps));
    }

    private static ModelAndView compare(ModelAndView page, Situation situation, EditForm form) {
        return page.addObject("situation", situation).addObject("diff",
                DiffView.ofEdit(situation.content(), LineEnds.like(situation.current(), form.content()), false));
    }

    static ModelAndView refused(ModelAndView page, EditFlaw flaw) {
        page.setStatus(HttpStatusCode.valueOf(flaw.status()));
        return page.addObject("flaw", flaw);
    }
}
