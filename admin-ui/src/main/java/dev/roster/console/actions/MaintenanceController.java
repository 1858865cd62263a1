package dev.roster.console.actions;

import dev.roster.api.registry.BulkResult;
import dev.roster.api.registry.HostMaintenance;
import dev.roster.api.registry.HostNamespace;
import dev.roster.api.registry.MaintenanceRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.services.Services;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The hosts in maintenance, and what the beginning or the end of one would do. */
@Controller
@RequestMapping("/console/ns/{ns}/maintenance")
class MaintenanceController {
    /** Each host is a call of its own that looks through all instances of the namespace. */
    static final int MAX_HOSTS = 20;
    /** Begins the name of the checkbox of a namespace. */
    private static final String INCLUDE = "include.";
    private static final int PAGE_SIZE = 100;
    private static final String PATH = "/namespaces/{namespace}/maintenance/{host}";

    @GetMapping
    String show(@PathVariable String ns, @RequestParam Map<String, String> typed, Rights rights, Api api, Model model,
            HttpServletResponse response) {
        Fields fields = new Fields(typed);
        List<String> hosts = hosts(fields);
        List<HostMaintenance> all = api
                .list(ApiCall.get("/namespaces/{namespace}/maintenance", ns), HostMaintenance.class).items();
        boolean maintains = Services.editsAll(ns, rights);
        model.addAttribute("fields", fields).addAttribute("maintains", maintains);
        if (hosts.size() > MAX_HOSTS) {
            model.addAttribute("most", MAX_HOSTS);
            response.setStatus(400);
        } else if (!hosts.isEmpty() && maintains) {
            boolean ends = fields.has("do")
                    ? fields.get("do").equals("end")
                    : all.stream().map(HostMaintenance::host).toList().containsAll(hosts);
            try {
                preview(ns, hosts, ends, rights, api, model);
                model.addAttribute("step", ends ? "end" : "begin").addAttribute("hosts", hosts);
                return "console/actions/hosts";
            } catch (RefusedException e) {
                model.addAttribute("problem", fields.refused(e));
                response.setStatus(e.status());
            }
        }
        int pages = Math.max(1, Math.ceilDiv(all.size(), PAGE_SIZE));
        int page = Math.clamp(Objects.requireNonNullElse(fields.whole("page"), 1), 1, pages);
        model.addAttribute("total", all.size()).addAttribute("page", page).addAttribute("pages", pages);
        model.addAttribute("rows", all.stream().skip((page - 1L) * PAGE_SIZE).limit(PAGE_SIZE).toList());
        return "console/actions/maintenance";
    }

    /** Covers every environment on the hosts, since a reboot does. */
    private static void preview(String ns, List<String> hosts, boolean ends, Rights rights, Api api, Model model) {
        Set<String> editable = new LinkedHashSet<>(List.of(ns));
        Map<String, Integer> denied = new TreeMap<>();
        for (String host : hosts) {
            for (HostNamespace use : api.list(ApiCall.get("/hosts/{host}/namespaces", host), HostNamespace.class)
                    .items()) {
                if (use.inMaintenance() == ends && Services.editsAll(use.namespace(), rights)) {
                    editable.add(use.namespace());
                } else if (!ends && !use.inMaintenance()) {
                    denied.merge(use.namespace(), use.instances(), Integer::sum);
                }
            }
        }
        List<HostPreview> previews = editable.stream().map(one -> HostPreview.of(one,
                ask(hosts, host -> ApiCall.get(PATH + "/preview", one, host).query("end", ends), api), api)).toList();
        model.addAttribute("previews", previews).addAttribute("denied", denied)
                .addAttribute("instances", previews.stream().mapToInt(HostPreview::instances).sum())
                .addAttribute("services", previews.stream().mapToInt(one -> one.effects().size()).sum())
                .addAttribute("emptied", previews.stream().mapToLong(HostPreview::emptied).sum());
    }

    @PostMapping
    String act(@PathVariable String ns, @RequestParam Map<String, String> typed,
            Rights rights, Api api, Model model,
            HttpServletResponse response, WayBack back, RedirectAttributes redirect) {
        Fields fields = new Fields(typed);
        List<String> hosts = hosts(fields);
        boolean ends = fields.get("do").equals("end");
        List<String> chosen = fields.has("several")
                ? typed.keySet().stream().filter(name -> name.startsWith(INCLUDE))
                        .map(name -> name.substring(INCLUDE.length())).toList()
                : List.of(ns);
        if (chosen.isEmpty()) {
            model.addAttribute("unchosen", true);
            response.setStatus(400);
        } else if (!hosts.isEmpty() && hosts.size() <= MAX_HOSTS) {
            try {
                // The previews reject a wrong host or a missing right before the first write.
                chosen.forEach(one -> ask(hosts, host -> ApiCall.get(PATH + "/preview", one, host), api));
                MaintenanceRequest request = new MaintenanceRequest(fields.text("reason"));
                int changed = chosen.stream().mapToInt(one -> ask(hosts,
                        host -> ends ? ApiCall.delete(PATH, one, host) : ApiCall.put(PATH, one, host).body(request),
                        api).size()).sum();
                Flash.done(redirect, ends ? "maintenance.end.done" : "maintenance.begin.done", String.join(", ", hosts),
                        changed);
                return back.or("/console/ns/{ns}/maintenance");
            } catch (RefusedException e) {
                model.addAttribute("problem", fields.refused(e));
                response.setStatus(e.status());
            }
        }
        return show(ns, typed, rights, api, model, response);
    }

    private static List<String> hosts(Fields fields) {
        return Stream.of(fields.get("host").split("[\\s,]+")).filter(host -> !host.isEmpty()).distinct().toList();
    }

    private static List<BulkResult.Change> ask(List<String> hosts, Function<String, ApiCall> call, Api api) {
        return hosts.stream().flatMap(host -> api.ask(call.apply(host), BulkResult.class).changes().stream()).toList();
    }
}
