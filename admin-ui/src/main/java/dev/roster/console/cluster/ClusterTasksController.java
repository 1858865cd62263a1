package dev.roster.console.cluster;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.LeaseStatus;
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
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Finalizes an upgrade or ends overdue leases. Neither can be undone, so a page explains the consequences first. */
@Controller
@RequestMapping("/console/cluster")
class ClusterTasksController {

    @GetMapping("/{task:finalize|leases}")
    String preview(@PathVariable String task, Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        LeaseStatus leases = task.equals("leases") ? api.ask(ApiCall.get("/cluster/leases"), LeaseStatus.class) : null;
        model.addAttribute("task", task).addAttribute("leases", leases).addAttribute("pending", leases != null
                ? leases.heldBack()
                : Boolean.FALSE.equals(api.ask(ApiCall.get("/cluster"), ClusterStatus.class).finalized()));
        return "console/cluster/task";
    }

    @PostMapping("/leases")
    String release(Api api, WayBack back, RedirectAttributes redirect) {
        api.tell(ApiCall.post("/cluster/leases/release"));
        Flash.done(redirect, "cluster.release.done");
        return back.or("/console/cluster");
    }

    @PostMapping("/finalize")
    String finalizeUpgrade(Rights rights, Api api, Model model, HttpServletResponse response,
            WayBack back, RedirectAttributes redirect) {
        if (!Forms.carryOut(ApiCall.post("/cluster/finalize"), api, model, response)) {
            return preview("finalize", rights, api, model);
        }
        Flash.done(redirect, "cluster.finalize.done");
        return back.or("/console/cluster");
    }
}
