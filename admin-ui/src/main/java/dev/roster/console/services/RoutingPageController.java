package dev.roster.console.services;

import dev.roster.api.registry.ServiceRouting;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page with the routing rules and lanes of a service. */
@Controller
class RoutingPageController {

    @GetMapping("/console/ns/{ns}/services/{service}/routing")
    String routing(@PathVariable String ns, @PathVariable String service, Rights rights, Api api, Model model) {
        ServiceRouting routing = api.ask(ApiCall.get("/namespaces/{namespace}/services/{service}/routing", ns, service),
                ServiceRouting.class);
        model.addAttribute("name", service);
        model.addAttribute("routing", routing);
        model.addAttribute("edits", rights.may(Role.EDITOR, ns, Kind.ITEMS, routing.item()));
        model.addAttribute("reads", rights.may(Role.READER, ns, Kind.ITEMS, routing.item()));
        return "console/services/routing";
    }
}
