package dev.roster.console.routing;

import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.registry.ServiceRouting;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.canary.CallsCard;
import dev.roster.console.gateway.Api;
import dev.roster.console.services.PublishedRules;
import dev.roster.console.services.Services;
import dev.roster.console.session.Rights;
import dev.roster.routing.RoutingRules;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page with the canary, calls, routing rules and lanes of a service. */
@Controller
class TrafficController {
    /** As many as a namespace may have that have not ended. */
    private static final int MAX_SETS = 200;

    @GetMapping("/console/ns/{ns}/services/{service}/routing")
    String show(@PathVariable String ns, @PathVariable String service, Rights rights, Api api, Model model) {
        model.addAttribute("name", service);
        if (Services.readsOnlyConfiguration(ns, service, rights)) {
            return "console/services/hidden";
        }
        ServiceRouting routing = api.ask(ApiCall.get("/namespaces/{namespace}/services/{service}/routing", ns, service),
                ServiceRouting.class);
        boolean edits = rights.may(Permission.EDIT_ITEMS, ns, routing.item());
        model.addAttribute("routing", routing).addAttribute("edits", edits);
        model.addAttribute("reads", rights.may(Permission.READ_ITEMS, ns, routing.item()));
        model.addAttribute("callsCard", CallsCard.of(ns, service, api));
        if (edits) {
            RoutingRules published = PublishedRules.of(ns, service, api);
            model.addAttribute("plan", published.canary()).addAttribute("inForm", published.rules().stream()
                    .map(rule -> RuleForm.of(rule).isPresent()).toList());
            model.addAttribute("pending", api.list(ApiCall.get("/namespaces/{namespace}/change-sets", ns)
                    .query("pending", true).query("limit", MAX_SETS), ChangeSetSummary.class).items().stream()
                    .filter(set -> set.items() != null && set.items().contains(routing.item())).toList());
        }
        return "console/services/routing";
    }
}
