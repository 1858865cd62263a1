package dev.roster.console.actions;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.services.InstanceRow;
import dev.roster.console.services.Services;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Registers what cannot speak for itself, such as a database, and changes such a registration. */
@Controller
@RequestMapping("/console/ns/{ns}/registration")
class RegistrationController {
    private static final String VIEW = "console/actions/registration";

    @GetMapping
    String form(@PathVariable String ns, @RequestParam(defaultValue = "") String service,
            @RequestParam(defaultValue = "") String id, Rights rights, Api api, Model model) {
        rights.require(Permission.REGISTER_INSTANCES, ns, service);
        Instance stored = find(ns, service, id, api);
        RegistrationForm form = stored == null
                ? new RegistrationForm(new Fields(Map.of("service", service, "id", id)))
                : RegistrationForm.of(stored);
        if (stored != null && stored.ttl() == null) {
            form.fields().set("replaces", identify(stored));
        }
        model.addAttribute("form", form).addAttribute("overridden", stored != null && stored.override() != null);
        return VIEW;
    }

    @PostMapping
    String register(@PathVariable String ns, @RequestParam Map<String, String> typed, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        Fields fields = new Fields(typed);
        RegistrationForm form = new RegistrationForm(fields);
        model.addAttribute("form", form);
        if (fields.has("more")) {
            return VIEW;
        }
        String service = fields.get("service").strip();
        String id = fields.get("id").strip();
        try {
            Instance stored = find(ns, service, id, api);
            InstanceRegistration registration = form.read(stored);
            if (fields.isFlawed()) {
                response.setStatus(400);
                return VIEW;
            }
            if (stored != null && !fields.get("replaces").equals(identify(stored))) {
                fields.set("replaces", identify(stored));
                model.addAttribute("taken", new InstanceRow(stored));
                response.setStatus(409);
                return VIEW;
            }
            api.tell(ApiCall.put("/namespaces/{namespace}/services/{service}/instances/{id}", ns, service, id)
                    .body(registration));
        } catch (RefusedException e) {
            model.addAttribute("problem", fields.refused(e));
            response.setStatus(e.status());
            return VIEW;
        }
        Flash.done(redirect, "registration.done", id);
        redirect.addAttribute("service", service).addAttribute("id", id);
        return "redirect:/console/ns/{ns}/services/{service}/instances/{id}";
    }

    private static @Nullable Instance find(String ns, String service, String id, Api api) {
        return service.isEmpty() || id.isEmpty() ? null : Services.findInstance(ns, service, id, api).orElse(null);
    }

    /** Tells one registration from another, so that the form replaces only one that its user has seen. */
    private static String identify(Instance instance) {
        return instance.service() + "/" + instance.id() + "@" + instance.registeredAt();
    }
}
