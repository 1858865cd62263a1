package dev.roster.console.coordination;

import dev.roster.api.coordination.Barrier;
import dev.roster.api.coordination.ClaimQueue;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.api.coordination.CoordinationSession;
import dev.roster.api.coordination.Counter;
import dev.roster.api.coordination.QueueState;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Takes something away from programs. Each address says what that would do when it is opened, and does it when its form is sent. */
@Controller
@RequestMapping(path = "/console/ns/{ns}/coordination", method = {RequestMethod.GET, RequestMethod.POST})
class InterventionController {

    private static final List<Topic> REMOVABLE = List.of(Topic.SEMAPHORES, Topic.QUEUES, Topic.BARRIERS,
            Topic.COUNTERS);
    private static final int NAMED_HOLDINGS = 20;

    @RequestMapping("/{topic}/{name}/claims/{claim}")
    String endClaim(@PathVariable String ns, @PathVariable String topic, @PathVariable String name,
            @PathVariable String claim, Rights rights, Api api, ServletWebRequest web, Model model,
            RedirectAttributes redirect) {
        rights.require(Permission.OPERATE_COORDINATION, ns, name);
        Topic kind = Topic.of(topic, Topic.CLAIMED);
        Optional<Question> question = api
                .find(ApiCall.get(kind.resource(), ns, name), ClaimQueue.class, "semaphore-not-found")
                .flatMap(line -> Question.ofClaim(kind, line, claim));
        return put(question.orElse(null), kind.page(ns, name), api, web, model, redirect);
    }

    @RequestMapping("/barriers/{name}/arrivals/{arrival}")
    String sendAway(@PathVariable String ns, @PathVariable String name, @PathVariable String arrival, Rights rights,
            Api api, ServletWebRequest web, Model model, RedirectAttributes redirect) {
        rights.require(Permission.OPERATE_COORDINATION, ns, name);
        Optional<Question> question = api
                .find(ApiCall.get(Topic.BARRIERS.resource(), ns, name), Barrier.class, "barrier-not-found")
                .flatMap(barrier -> Question.ofArrival(barrier, arrival));
        return put(question.orElse(null), Topic.BARRIERS.page(ns, name), api, web, model, redirect);
    }

    @RequestMapping("/sessions/{id}/end")
    String endSession(@PathVariable String ns, @PathVariable String id, Rights rights, Api api, ServletWebRequest web,
            Model model, RedirectAttributes redirect) {
        rights.require(Permission.OPERATE_COORDINATION, ns);
        Optional<Question> question = Listing
                .read(api, ns, Topic.SESSIONS, CoordinationSession.class, null, Listing.MOST)
                .things().stream().filter(session -> session.id().equals(id)).findFirst()
                .map(session -> Question.ofSession(session, heldBy(id, ns, api)));
        return put(question.orElse(null), Topic.SESSIONS.list(ns), api, web, model, redirect);
    }

    @RequestMapping("/{topic}/{name}/remove")
    String remove(@PathVariable String ns, @PathVariable String topic, @PathVariable String name, Rights rights,
            Api api,
            ServletWebRequest web, Model model, RedirectAttributes redirect) {
        rights.require(Permission.OPERATE_COORDINATION, ns, name);
        Topic kind = Topic.of(topic, REMOVABLE);
        ApiCall call = ApiCall.get(kind.resource(), ns, name);
        long amount = switch (kind) {
            case QUEUES -> api.ask(call, QueueState.class).size();
            case COUNTERS -> api.ask(call, Counter.class).value();
            case BARRIERS -> api.ask(call, Barrier.class).parties();
            default -> api.ask(call, ClaimQueue.class).limit();
        };
        return put(Question.ofRemoval(kind, ns, name, amount), kind.list(ns), api, web, model, redirect);
    }

    private static List<String> heldBy(String session, String ns, Api api) {
        return Topic.CLAIMED.stream()
                .flatMap(
                        topic -> Listing.read(api, ns, topic, ClaimSummary.class, null, Listing.MOST).things().stream())
                .filter(summary -> summary.claims() != null
                        && summary.claims().stream().anyMatch(claim -> claim.held() && claim.session().equals(session)))
                .map(ClaimSummary::name).limit(NAMED_HOLDINGS).toList();
    }

    /**
     * Puts a question, or takes the answer to it.
     *
     * @param question null if what it is about has gone
     * @param back the page to go on with
     */
    private static String put(@Nullable Question question, String back, Api api, ServletWebRequest web, Model model,
            RedirectAttributes redirect) {
        if (question == null) {
            Flash.problem(redirect, "coord.gone");
            return "redirect:" + back;
        }
        String reason = Objects.toString(web.getParameter("reason"), "").strip();
        HttpServletResponse response = Objects.requireNonNull(web.getResponse());
        if (web.getHttpMethod().equals(HttpMethod.POST)) {
            if (!question.seen().equals(web.getParameter("seen"))) {
                response.setStatus(409);
                model.addAttribute("flaw", "coord.changed");
            } else if (question.needsReason() && !Question.isReason(reason)) {
                response.setStatus(400);
                model.addAttribute("flaw", "coord.reason.missing");
            } else if (Forms.carryOut(question.call().query("reason", question.needsReason() ? reason : null), api,
                    model, response)) {
                Flash.done(redirect, question.key() + ".done", question.name());
                return new WayBack(web.getRequest(), response).or(back,
                        web.getRequest().getRequestURI().replaceFirst("/remove$", ""));
            }
        }
        model.addAttribute("question", question).addAttribute("reason", reason).addAttribute("back", back)
                .addAttribute("action", web.getRequest().getRequestURI());
        return "console/coordination/question";
    }
}
