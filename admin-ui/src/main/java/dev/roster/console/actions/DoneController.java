package dev.roster.console.actions;

import dev.roster.api.registry.Instance;
import dev.roster.api.security.Permission;
import dev.roster.console.gateway.Api;
import dev.roster.console.services.Followers;
import dev.roster.console.services.InstanceRow;
import dev.roster.console.services.Services;
import dev.roster.console.session.Rights;
import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What has become of a decision. Its address holds all that it needs, so it can be loaded again and given to others. */
@Controller
class DoneController {
    private static final int MAX_ROWS = 100;

    @GetMapping("/console/ns/{ns}/services/{service}/actions/done")
    String done(@PathVariable String ns, @PathVariable String service,
            @RequestParam(name = "do", defaultValue = "") String what, @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "0") long revision, @RequestParam(defaultValue = "0") int count, Rights rights,
            Api api, Model model, RedirectAttributes redirect) {
        rights.require(Permission.READ_SERVICES, ns, service);
        Decision decision = Decision.of(what).filter(Decision::lasts).orElse(null);
        if (decision == null) {
            redirect.addAttribute("ns", ns).addAttribute("service", service);
            return "redirect:/console/ns/{ns}/services/{service}";
        }
        List<Instance> left = Services.find(ns, service, api)
                .map(found -> Choice.decidedAt(at, found.instances())).orElse(List.of());
        model.addAttribute("name", service);
        model.addAttribute("decision", decision);
        model.addAttribute("at", at);
        model.addAttribute("count", Math.max(count, left.size()));
        model.addAttribute("left", left.size());
        model.addAttribute("rows", left.stream().limit(MAX_ROWS).map(InstanceRow::new).toList());
        model.addAttribute("word", left.isEmpty() ? null : left.getFirst().override());
        model.addAttribute("followers", Followers.of(ns, service, revision, api));
        model.addAttribute("edits", rights.may(Permission.OPERATE_SERVICES, ns, service));
        return "console/actions/done";
    }
}
