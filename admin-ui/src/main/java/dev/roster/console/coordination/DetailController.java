package dev.roster.console.coordination;

import dev.roster.api.coordination.Barrier;
import dev.roster.api.coordination.BarrierArrival;
import dev.roster.api.coordination.Claim;
import dev.roster.api.coordination.ClaimQueue;
import dev.roster.api.coordination.Counter;
import dev.roster.api.coordination.CounterRequest;
import dev.roster.api.coordination.LimitRequest;
import dev.roster.api.coordination.QueueState;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** One lock, election, semaphore, queue, barrier or counter, and the numbers of them that people set. */
@Controller
@RequestMapping("/console/ns/{ns}/coordination")
class DetailController {

    @GetMapping("/{topic}/{name}")
    String show(@PathVariable String ns, @PathVariable String topic, @PathVariable String name,
            @RequestParam(defaultValue = "1") int page, Rights rights, Api api, Model model) {
        Topic kind = Topic.of(topic, List.of(Topic.values()));
        ApiCall call = ApiCall.get(kind.resource(), ns, name);
        model.addAttribute("topic", topic).addAttribute("name", name).addAttribute("here", kind.page(ns, name))
                .addAttribute("list", kind.list(ns)).addAttribute("edits", new KeyRights(rights, ns).edit(name));
        return switch (kind) {
            case LOCKS, ELECTIONS, SEMAPHORES -> {
                ClaimQueue line = api.find(call, ClaimQueue.class, "semaphore-not-found")
                        .orElse(new ClaimQueue(ns, name, 0, 0, 0, List.of()));
                Slice<Claim> slice = Slice.ofPage(line.claims(), page);
                model.addAttribute("line", line).addAttribute("slice", slice)
                        .addAttribute("verdict", verdict(kind, line))
                        .addAttribute("pulses", Pulse.of(slice.items().stream().map(Claim::session), ns, api));
                yield "console/coordination/claims";
            }
            case BARRIERS -> {
                api.find(call, Barrier.class, "barrier-not-found").ifPresent(barrier -> {
                    Slice<BarrierArrival> slice = Slice.ofPage(barrier.arrivals(), page);
                    model.addAttribute("barrier", barrier).addAttribute("slice", slice).addAttribute("pulses",
                            Pulse.of(slice.items().stream().map(BarrierArrival::session), ns, api));
                });
                yield "console/coordination/barrier";
            }
            case QUEUES -> {
                QueueState queue = api.ask(call, QueueState.class);
                model.addAttribute("queue", queue).addAttribute("filling", new Row.Queued(name, queue).attention());
                yield "console/coordination/queue";
            }
            case COUNTERS -> {
                model.addAttribute("counter", api.ask(call, Counter.class));
                yield "console/coordination/counter";
            }
            case SESSIONS -> "redirect:/console/ns/{ns}/coordination?q={name}";
        };
    }

    /**
     * Sets the permits of a semaphore, which creates it, or the value of a counter.
     *
     * @param seen the value that the form of a counter showed: one that has moved since is left alone
     */
    @PostMapping("/{topic}")
    String set(@PathVariable String ns, @PathVariable String topic, @RequestParam String name,
            @RequestParam(defaultValue = "") String value, @RequestParam(defaultValue = "0") long seen,
            @RequestParam(defaultValue = "") String reason, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        Topic kind = Topic.of(topic, List.of(Topic.SEMAPHORES, Topic.COUNTERS));
        boolean counter = kind == Topic.COUNTERS;
        try {
            ApiCall put = ApiCall.put(kind.resource(), ns, name);
            ApiCall call = counter
                    ? put.query("reason", reason.strip()).body(new CounterRequest(Long.valueOf(value.strip()), seen))
                    : put.body(new LimitRequest(Integer.valueOf(value.strip())));
            if (counter && !Question.isReason(reason)) {
                response.setStatus(400);
                model.addAttribute("flaw", "coord.reason.missing");
            } else if (Forms.carryOut(call, api, model, response)) {
                Flash.done(redirect, counter ? "coord.counter.done" : "coord.permits.done", name, value.strip());
                return "redirect:" + kind.page(ns, name);
            }
        } catch (NumberFormatException _) {
            response.setStatus(400);
            model.addAttribute("flaw", "coord.no-number");
        }
        return show(ns, topic, name, 1, rights, api, model.addAttribute("typed", value).addAttribute("reason", reason));
    }

    private static Sentence verdict(Topic topic, ClaimQueue line) {
        long waiting = line.claims().stream().filter(claim -> !claim.held()).count();
        if (topic == Topic.SEMAPHORES && line.limit() > 0) {
            return Sentence.of("coord.semaphores.held", line.limit() - line.available(), line.limit(), waiting);
        }
        return line.claims().stream().findFirst()
                .map(holder -> Sentence.of("coord." + topic.key() + ".held",
                        Row.program(holder.sessionName(), holder.session()), waiting))
                .orElse(Sentence.of("coord." + topic.key() + ".free"));
    }
}
