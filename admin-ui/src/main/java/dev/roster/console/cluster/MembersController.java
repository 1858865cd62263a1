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
import java.time.Duration;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Changes of the members: first what they mean for the majority, then the change. */
@Controller
@RequestMapping("/console/cluster/members")
class MembersController {

    private static final String BACK = "redirect:/console/cluster";

    /** A member that leaves first answers what it has begun. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    @GetMapping
    String preview(@RequestParam(name = "do", defaultValue = "") String what,
            @RequestParam(defaultValue = "") String member, Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        MemberChange change = MemberChange.of(what).orElse(null);
        if (change == null) {
            return BACK;
        }
        ClusterStatus cluster = api.ask(ApiCall.get("/cluster"), ClusterStatus.class);
        model.addAttribute("change", change.key()).addAttribute("member", member)
                .addAttribute("possible", change == MemberChange.ADD || change.isPossible(member, cluster))
                .addAttribute("replica",
                        cluster.members().stream()
                                .anyMatch(one -> one.id().equals(member) && Boolean.TRUE.equals(one.replica())))
                .addAttribute("now", Quorum.of(cluster.members())).addAttribute("after", change.after(member, cluster))
                .addAttribute("own", change == MemberChange.REMOVE && member.equals(cluster.member()));
        return "console/cluster/member";
    }

    @PostMapping
    String change(@RequestParam(name = "do", defaultValue = "") String what,
            @RequestParam(defaultValue = "") String member, Rights rights, Api api, Model model,
            HttpServletResponse response, WayBack back, RedirectAttributes redirect) {
        MemberChange change = MemberChange.of(what).orElse(null);
        if (change == null) {
            return BACK;
        }
        if (!Forms.carryOut(change.call(member.strip()).patient(PATIENCE), api, model, response)) {
            return preview(what, member, rights, api, model);
        }
        String done = "cluster." + change.key() + ".done";
        Flash.done(redirect, done, member.strip());
        return back.or("/console/cluster");
    }
}
