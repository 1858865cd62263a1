package dev.roster.console.actions;

import dev.roster.api.registry.FlapRules;
import dev.roster.api.registry.ServiceDefinition;
import dev.roster.api.registry.ServiceDefinitionRequest;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.services.Services;
import dev.roster.console.services.Traffic;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The owner and the rules of a service. */
@Controller
@RequestMapping("/console/ns/{ns}/services/{service}/definition")
class DefinitionController {
    private static final String VIEW = "console/actions/definition";
    private static final String PATH = "/namespaces/{namespace}/services/{service}/definition";

    @GetMapping
    String form(@PathVariable String ns, @PathVariable String service, Rights rights, Api api, Model model) {
        rights.require(Permission.OPERATE_SERVICES, ns, service);
        ServiceDefinition stored = Services.find(ns, service, api).map(ServiceInstances::definition).orElse(null);
        Fields fields = new Fields(Map.of());
        if (stored != null) {
            fields.set("base", stored.revision()).set("owner", stored.owner()).set("persistent", stored.persistent())
                    .set("protectionThreshold", stored.protectionThreshold()).set("slowStart", stored.slowStart())
                    .set("metadata", stored.metadata()).set("selectors", stored.selectors())
                    .set("flapping.changes", stored.flapping().changes())
                    .set("flapping.window", stored.flapping().window())
                    .set("flapping.quiet", stored.flapping().quiet());
        }
        model.addAttribute("stored", stored).addAttribute("fields", fields);
        return VIEW;
    }

    @PostMapping
    String define(@PathVariable String ns, @PathVariable String service, @RequestParam Map<String, String> typed,
            Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        Optional<ServiceInstances> found = Services.find(ns, service, api);
        ServiceDefinition stored = found.map(ServiceInstances::definition).orElse(null);
        Fields fields = new Fields(typed);
        ServiceDefinitionRequest request = read(fields, stored);
        model.addAttribute("stored", stored).addAttribute("fields", fields);
        if (fields.isFlawed()) {
            response.setStatus(400);
            return VIEW;
        }
        if (stored != null && !fields.get("base").equals(Long.toString(stored.revision()))) {
            fields.set("base", stored.revision());
            model.addAttribute("overtaken", true);
            response.setStatus(409);
            return VIEW;
        }
        double threshold = Objects.requireNonNullElse(request.protectionThreshold(), 0.0);
        Traffic then = Traffic.of(found.map(ServiceInstances::instances).orElse(List.of()), threshold);
        if (found.isPresent() && threshold <= 1 && then.guarded() != found.get().protection().active()
                && !fields.has("warned")) {
            model.addAttribute("then", then);
            return VIEW;
        }
        try {
            api.tell(ApiCall.put(PATH, ns, service).body(request));
        } catch (RefusedException e) {
            model.addAttribute("problem", fields.refused(e));
            response.setStatus(e.status());
            return VIEW;
        }
        Flash.done(redirect, "definition.saved");
        return "redirect:/console/ns/{ns}/services/{service}";
    }

    @PostMapping("/delete")
    String undefine(@PathVariable String ns, @PathVariable String service, Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.delete(PATH, ns, service));
        Flash.done(redirect, "definition.removed", service);
        return "redirect:/console/ns/{ns}/services" + (Services.find(ns, service, api).isPresent() ? "/{service}" : "");
    }

    private static ServiceDefinitionRequest read(Fields fields, @Nullable ServiceDefinition stored) {
        return new ServiceDefinitionRequest(fields.decimal("protectionThreshold"), fields.text("owner"),
                fields.has("persistent"), fields.pairs("metadata", stored == null ? Map.of() : stored.metadata()),
                fields.pairs("selectors", stored == null ? Map.of() : stored.selectors()), fields.seconds("slowStart"),
                new FlapRules(fields.whole("flapping.changes"), fields.seconds("flapping.window"),
                        fields.seconds("flapping.quiet")));
    }
}
