package dev.roster.console.canary;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Promotes, rolls back or restarts a canary. */
@Controller
@RequestMapping("/console/ns/{ns}/services/{service}/canary")
class CanaryActionController {

    @PostMapping
    String act(@PathVariable String ns, @PathVariable String service, @RequestParam CanaryAction action,
            @RequestParam String version, Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.post(CallsCard.API_PATH + "/canary/actions", ns, service)
                .body(new CanaryActionRequest(action, version)));
        Flash.done(redirect, "canary.done." + action, version);
        return "redirect:/console/ns/{ns}/services/{service}/routing";
    }
}
