package dev.roster.console.routing;

import dev.roster.api.config.AdoptionOverview;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceReport;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.editor.FormTarget;
import dev.roster.console.editor.Steps;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import dev.roster.internal.routing.RoutingDocument;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRules;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Starts a rollout: asks what to roll out, and takes the plan of a canary. A gray release first needs its text. */
@Controller
@RequestMapping("/console/ns/{ns}/changes/rollout")
class RolloutFormController {
    private static final int MAX_SUGGESTIONS = 200;

    private final FormTarget.Factory targets;

    RolloutFormController(FormTarget.Factory targets) {
        this.targets = targets;
    }

    @GetMapping
    ModelAndView show(@PathVariable String ns, @RequestParam(defaultValue = "") String service, Rights rights, Api api,
            RedirectAttributes redirect) {
        if (service.isBlank()) {
            return choice(ns, rights, api);
        }
        RoutingEdit edit = new RoutingEdit(ns, service.strip(), targets, rights, api, redirect);
        RoutingDocument document = edit.document();
        return document == null
                ? edit.leave("routing.text-only")
                : page(edit, document, CanaryForm.like(document.rules().canary(), edit.versions()));
    }

    @PostMapping
    ModelAndView start(@PathVariable String ns, @RequestParam String service, @RequestParam Map<String, String> sent,
            Rights rights, Api api, RedirectAttributes redirect) {
        RoutingEdit edit = new RoutingEdit(ns, service, targets, rights, api, redirect);
        RoutingDocument document = edit.document();
        if (document == null) {
            return edit.leave("routing.text-only");
        }
        CanaryForm form = new CanaryForm(new Fields(sent), Steps.of(sent));
        ModelAndView page = page(edit, document, form);
        if (sent.containsKey("longer") && !edit.isOutdated(form.fields())) {
            return page;
        }
        boolean remove = sent.containsKey("remove");
        return edit.save(page, form.fields(), () -> document.withCanary(remove ? null : form.plan()),
                remove ? "rollout.summary.remove" : "rollout.summary", form.version());
    }

    private static ModelAndView page(RoutingEdit edit, RoutingDocument document, CanaryForm form) {
        RoutingRules rules = document.rules();
        return edit.page("console/routing/canary", form.fields()).addObject("steps", form.steps())
                .addObject("versions", edit.versions()).addObject("plan", rules.canary())
                .addObject("invalid", rules.rules().stream().anyMatch(RoutingRule::isUnconditional) ? "canary" : null);
    }

    private static ModelAndView choice(String ns, Rights rights, Api api) {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        List<ServiceHealth> services = rights.maySome(Permission.READ_SERVICES, ns)
                ? api.ask(ApiCall.get("/namespaces/{namespace}/service-report", ns).query("limit", MAX_SUGGESTIONS),
                        ServiceReport.class).services()
                : List.of();
        List<AdoptionSummary> items = api.ask(ApiCall.get("/namespaces/{namespace}/config-adoption", ns)
                .query("order", "name").query("limit", MAX_SUGGESTIONS), AdoptionOverview.class).items();
        Predicate<String> edits = item -> rights.may(Permission.EDIT_ITEMS, ns, item);
        return new ModelAndView("console/routing/rollout")
                .addObject("services", services.stream().map(ServiceHealth::name)
                        .filter(name -> edits.test(RoutingRules.itemName(name))).sorted().toList())
                .addObject("items", items.stream().map(AdoptionSummary::name).filter(edits).toList());
    }
}
