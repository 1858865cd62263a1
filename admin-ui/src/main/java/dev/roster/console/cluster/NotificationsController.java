package dev.roster.console.cluster;

import dev.roster.api.cluster.NotificationStatus;
import dev.roster.api.cluster.NotificationTest;
import dev.roster.api.cluster.NotificationTestResult;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.Rights;
import java.time.Duration;
import java.util.Objects;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** How the receivers of notifications stand, and test messages to them. */
@Controller
@RequestMapping("/console/cluster/notifications")
class NotificationsController {

    /** Longer than a server waits for a receiver. */
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    @GetMapping
    String show(Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        model.addAttribute("status", api.ask(ApiCall.get("/cluster/notifications"), NotificationStatus.class));
        return "console/cluster/notifications";
    }

    @PostMapping
    String test(@RequestParam(defaultValue = "") String receiver, Api api, RedirectAttributes redirect) {
        ApiCall call = ApiCall.post("/cluster/notifications/test").query("receiver", receiver).patient(PATIENCE);
        for (NotificationTestResult result : api.ask(call, NotificationTest.class).results()) {
            if (result.taken()) {
                Flash.done(redirect, "cluster.notifications.taken", result.receiver());
            } else {
                Flash.problem(redirect, "cluster.notifications.refused", result.receiver(),
                        Objects.toString(result.failure(), ""));
                break;
            }
        }
        return "redirect:/console/cluster/notifications";
    }
}
