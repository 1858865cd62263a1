package dev.roster.console.actions;

import dev.roster.api.registry.BulkRequest;
import dev.roster.api.registry.BulkResult;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOverride;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Flaw;
import dev.roster.console.services.Followers;
import dev.roster.console.services.Services;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Decisions about instances of a service: first what they would change, then the change. */
@Controller
@RequestMapping("/console/ns/{ns}/services/{service}/actions")
class ActionsController {
    private static final String VIEW = "console/actions/preview";

    /** A service as a request found it, and those of its instances that are meant. */
    private record Found(String ns, Decision decision, ServiceInstances service, List<Instance> chosen) {}

    @ModelAttribute("maintains")
    boolean maintains(@PathVariable String ns, Rights rights) {
        return Services.editsAll(ns, rights);
    }

    /** Leads from instances to the maintenance of their hosts. */
    @RequestMapping(method = {RequestMethod.GET, RequestMethod.POST}, path = "/hosts")
    String hosts(@PathVariable String ns, @PathVariable String service, Choice choice, Api api, Model model,
            RedirectAttributes redirect) {
        Found found = find(ns, service, Decision.TAKE_OUT.key(), choice, api, model);
        if (found == null) {
            return "console/actions/nothing";
        }
        List<String> hosts = found.chosen.stream().map(Instance::host).distinct().toList();
        if (hosts.size() > MaintenanceController.MAX_HOSTS) {
            Flash.problem(redirect, "maintenance.many", MaintenanceController.MAX_HOSTS);
            return "redirect:/console/ns/{ns}/services/{service}";
        }
        redirect.addAttribute("host", String.join(" ", hosts));
        return "redirect:/console/ns/{ns}/maintenance";
    }

    /** Lifts the drain and weight that are remembered for an instance that has gone. */
    @PostMapping("/lift")
    String lift(@PathVariable String ns, @PathVariable String service, @RequestParam String id, Api api,
            RedirectAttributes redirect) {
        try {
            api.tell(ApiCall.delete("/namespaces/{namespace}/services/{service}/instances/{id}/override", ns, service,
                    id));
        } catch (RefusedException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
        Flash.done(redirect, "service.remembered.lifted", id);
        return "redirect:/console/ns/{ns}/services/{service}";
    }

    @GetMapping
    String preview(@PathVariable String ns, @PathVariable String service,
            @RequestParam(name = "do", defaultValue = "") String what, Choice choice, Wish wish, Rights rights, Api api,
            Model model) {
        rights.require(Permission.OPERATE_SERVICES, ns, service);
        Found found = find(ns, service, what, choice, api, model);
        return found == null ? "console/actions/nothing" : page(found, wish, null, api, model);
    }

    @PostMapping
    String act(@PathVariable String ns, @PathVariable String service,
            @RequestParam(name = "do", defaultValue = "") String what, @RequestParam(defaultValue = "") String step,
            Choice choice, Wish wish, ConsoleUser user, Api api, Model model, HttpServletResponse response,
            WayBack back, RedirectAttributes redirect) {
        Found found = find(ns, service, what, choice, api, model);
        if (found == null) {
            return "console/actions/nothing";
        }
        // A list whose ids are too long for an address sends them here; nothing is typed yet.
        Flaw flaw = step.equals("choose") ? null : wish.flaw(found.decision);
        if (flaw != null || !step.isEmpty()) {
            response.setStatus(flaw == null ? 200 : 400);
            return page(found, wish, flaw, api, model);
        }
        Preview present = look(found, wish, api);
        InstanceOverride other = present.since(wish.seenAt(), user.name());
        if (other != null || present.changes().isEmpty()) {
            model.addAttribute("other", other);
            response.setStatus(409);
            return page(found, wish, null, api, model);
        }
        BulkResult result;
        try {
            result = api.ask(call(ns, request(found, wish, false)), BulkResult.class);
        } catch (RefusedException e) {
            if (e.status() == 409) {
                model.addAttribute("contended", true);
                response.setStatus(409);
                return page(found, wish, null, api, model);
            }
            response.setStatus(400);
            return page(found, wish, Flaw.of(e, "reason"), api, model);
        }
        return told(found, result, back, redirect);
    }

    /** Leads to where one sees what has become of it. */
    private static String told(Found found, BulkResult result, WayBack back, RedirectAttributes redirect) {
        Decision decision = found.decision;
        int count = result.changes().size();
        Instance first = count == 0 ? null : result.changes().getFirst().after();
        InstanceOverride word = first == null ? null : first.override();
        if (decision.lasts() && word != null) {
            redirect.addAttribute("do", decision.key()).addAttribute("at", word.at())
                    .addAttribute("revision", result.revision()).addAttribute("count", count);
            return "redirect:/console/ns/{ns}/services/{service}/actions/done";
        }
        long ready = result.changes().stream().map(BulkResult.Change::after).filter(Objects::nonNull)
                .filter(after -> after.status().isHealthy()).count();
        Flash.done(redirect, "act." + decision.key() + ".done", count, ready);
        String service = Address.of(found.ns, "services", found.service.service()).path();
        return decision == Decision.REMOVE
                ? back.or(service, service + "/actions", service + "/instances")
                : back.or(service, service + "/actions");
    }

    /** What a request is about; null if there is nothing to do, which the model explains then. */
    private static @Nullable Found find(String ns, String name, String what, Choice choice, Api api, Model model) {
        model.addAttribute("name", name);
        Optional<Decision> decision = Decision.of(what);
        Optional<ServiceInstances> service = Services.find(ns, name, api);
        List<Instance> chosen = service.map(found -> choice.of(found.instances())).orElse(List.of());
        int named = choice.named().size();
        model.addAttribute("gone", choice.all() == null && named > 0 ? named - chosen.size() : 0);
        if (decision.isPresent() && service.isPresent() && !chosen.isEmpty()) {
            return new Found(ns, decision.get(), service.get(), chosen);
        }
        boolean left = service.isEmpty() || named > 0 || choice.at() != null;
        model.addAttribute("why",
                left ? "gone" : choice.all() != null ? "no-match" : chosen.isEmpty() ? "none" : "what");
        model.addAttribute("there", service.isPresent());
        return null;
    }

    private static String page(Found found, Wish wish, @Nullable Flaw flaw, Api api, Model model) {
        Wish shown = wish.proposing(found.chosen);
        model.addAttribute("decision", found.decision);
        model.addAttribute("wish", shown);
        model.addAttribute("flaw", flaw);
        model.addAttribute("preview", look(found, flaw == null ? shown : new Wish(null, null, null), api));
        model.addAttribute("followers", Followers.of(found.ns, found.service.service(), 0, api));
        return VIEW;
    }

    private static Preview look(Found found, Wish wish, Api api) {
        return Preview.of(found.service, found.chosen,
                api.ask(call(found.ns, request(found, wish.proposing(found.chosen), true)), BulkResult.class), api);
    }

    private static BulkRequest request(Found found, Wish wish, boolean preview) {
        return found.decision.request(found.service.service(), found.chosen.stream().map(Instance::id).toList(),
                Math.max(0, wish.number()), Objects.requireNonNullElse(wish.reason(), ""), preview);
    }

    private static ApiCall call(String ns, BulkRequest request) {
        return ApiCall.post("/namespaces/{namespace}/instances/actions", ns).body(request);
    }
}
