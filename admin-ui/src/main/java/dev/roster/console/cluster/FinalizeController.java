package dev.roster.console.cluster;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Finalizes an upgrade, after a page that explains the consequences. */
@Controller
@RequestMapping("/console/cluster/finalize")
class FinalizeController {

    @GetMapping
    String preview(Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        model.addAttribute("pending",
                Boolean.FALSE.equals(api.ask(ApiCall.get("/cluster"), ClusterStatus.class).finalized()));
        return "console/cluster/finalize";
    }

    @PostMapping
    String finalizeUpgrade(Rights rights, Api api, Model model, HttpServletResponse response,
            WayBack back, RedirectAttributes redirect) {
        if (!Forms.carryOut(ApiCall.post("/cluster/finalize"), api, model, response)) {
            return preview(rights, api, model);
        }
        Flash.done(redirect, "cluster.finalize.done");
        return back.or("/console/cluster");
    }
}
