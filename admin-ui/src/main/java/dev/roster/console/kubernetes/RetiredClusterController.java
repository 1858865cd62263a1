package dev.roster.console.kubernetes;

import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Removes the report of a controller that will not come back. */
@Controller
class RetiredClusterController {

    @PostMapping("/console/ns/{ns}/controllers/remove")
    String remove(@PathVariable String ns, @RequestParam String cluster, Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.delete("/namespaces/{namespace}/controllers/{cluster}", ns, cluster));
        Flash.done(redirect, "kubernetes.removed", cluster);
        return "redirect:/console/ns/{ns}";
    }
}
