package dev.roster.console.changes;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.GrayActionRequest;
import dev.roster.api.config.GrayActionRequest.Action;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Moves or ends a gray release or a canary. The server says which actions the user has. */
@Controller
class RolloutActionController {
    private static final String CANARY = "/namespaces/{namespace}/services/{service}/canary";
    private static final Set<String> ASKED_FIRST = Set.of("PROMOTE", "ABORT", "ROLL_BACK");
    /** A user who wants to stop a rollout still wants that if it has advanced meanwhile. */
    private static final Set<String> STOPS = Set.of("PAUSE", "ABORT", "ROLL_BACK");

    /**
     * @param seen the number of the gray release or the step of the canary that the page showed
     * @param confirmed null before the question; {@code anyway} if the question named a doubt
     */
    record Move(String kind, String name, String version, String action, long seen, @Nullable String confirmed,
            @Nullable String comment) {}

    /** @param status the server's response */
    record Target(Object status, Address page, long number, @Nullable List<? extends Enum<?>> actions,
            @Nullable RolloutAnalysis analysis, Supplier<ApiCall> call) {}

    @PostMapping("/console/ns/{ns}/rollouts")
    String act(@PathVariable String ns, Move move, Api api, Model model, HttpServletResponse response,
            WayBack back, RedirectAttributes redirect) {
        Target target = "canary".equals(move.kind) ? canary(ns, move, api) : grayRelease(ns, move, api);
        if (target.actions == null || target.actions.stream().noneMatch(one -> one.name().equals(move.action))
                || (move.seen != target.number && !STOPS.contains(move.action))) {
            Flash.problem(redirect, "rollout.moved");
            return "redirect:" + target.page;
        }
        String doubt = move.action.equals("PROMOTE") && target.analysis != null ? target.analysis.doubt() : null;
        if (!ASKED_FIRST.contains(move.action)
                || (doubt == null ? move.confirmed != null : "anyway".equals(move.confirmed))) {
            try {
                api.tell(target.call.get());
                Flash.done(redirect, "rollout.done." + move.action, move.version);
                return move.confirmed == null ? "redirect:" + target.page : back.or(target.page.toString());
            } catch (RefusedException e) {
                if (move.confirmed == null) {
                    throw e;
                }
                Forms.showRefusal(e, model, response);
            }
        }
        model.addAttribute("move", move).addAttribute("target", target).addAttribute("doubt", doubt);
        return "console/changes/rollout-question";
    }

    private static Target canary(String ns, Move move, Api api) {
        CanaryStatus canary = api.ask(ApiCall.get(CANARY, ns, move.name), CanaryStatus.class);
        return new Target(canary, Address.of(ns, "services", move.name, "routing"), canary.step(),
                canary.version().equals(move.version) ? canary.actions() : null, canary.analysis(),
                () -> ApiCall.post(CANARY + "/actions", ns, move.name).body(new CanaryActionRequest(
                        CanaryAction.valueOf(move.action), move.version, Forms.textOrNull(move.comment))));
    }

    private static Target grayRelease(String ns, Move move, Api api) {
        GrayRelease release = api.ask(ApiCall.get(ReleaseController.RELEASE, ns, move.name, move.version),
                GrayRelease.class);
        return new Target(release, Address.of(ns, "releases", move.name, move.version), release.number(),
                release.actions(), release.analysis(),
                () -> ApiCall.post(ReleaseController.RELEASE + "/actions", ns, move.name, move.version)
                        .replacing(release.number())
                        .body(new GrayActionRequest(Action.valueOf(move.action), Forms.textOrNull(move.comment))));
    }
}
