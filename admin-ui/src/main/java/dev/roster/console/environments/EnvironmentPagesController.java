package dev.roster.console.environments;

import dev.roster.api.deletion.Deletion;
import dev.roster.api.environment.Environment;
import dev.roster.api.environment.Environment.Extra;
import dev.roster.api.environment.EnvironmentCopy;
import dev.roster.api.environment.EnvironmentCopyRequest;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.ConfirmationNeededException;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Shell;
import dev.roster.console.layout.Shells;
import dev.roster.console.problems.NoSuchPageException;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

@Controller
@RequestMapping("/console/namespaces")
class EnvironmentPagesController {

    private static final String ONE = "/environments/{environment}";
    private static final String LIST = "redirect:/console/namespaces";
    private static final String VIEWS = "console/environments/";

    @ModelAttribute(name = "allExtras", binding = false)
    List<Extra> allExtras() {
        return List.of(Extra.values());
    }

    @GetMapping("/new")
    String createForm(@ModelAttribute("form") EnvironmentForm form, Rights rights, Api api, Model model) {
        rights.requireAnywhere(Permission.CREATE_NAMESPACE);
        model.addAttribute("former", deleted(api, form.name()).orElse(null));
        return VIEWS + "new";
    }

    @PostMapping("/new")
    String create(@ModelAttribute("form") EnvironmentForm form,
            @ModelAttribute(name = "shell", binding = false) Shell shell, Rights rights,
            Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        return newName(form, shell, model, response).flatMap(name -> attempt(model, response, () -> {
            api.tell(ApiCall.put(ONE, name).body(form.settings(rights)));
            Flash.done(redirect, "namespaces.created", name);
            return "redirect:/console/ns/" + name;
        })).orElseGet(() -> createForm(form, rights, api, model));
    }

    @GetMapping("/{environment}/copy")
    String copyForm(@PathVariable String environment, Rights rights, Api api, Model model) {
        rights.requireAnywhere(Permission.CREATE_NAMESPACE);
        show(environment, api, model);
        return VIEWS + "copy";
    }

    @PostMapping("/{environment}/copy")
    String copy(@PathVariable String environment, @ModelAttribute("form") EnvironmentForm form,
            @ModelAttribute(name = "shell", binding = false) Shell shell, Rights rights, Api api, Model model,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        return newName(form, shell, model, response).flatMap(name -> attempt(model, response, () -> {
            EnvironmentCopy copy = api.ask(ApiCall.post(ONE + "/copy", name)
                    .body(new EnvironmentCopyRequest(environment, form.ttl(), form.ticked(), false)),
                    EnvironmentCopy.class);
            Flash.done(redirect, copy.leftOut().isEmpty() ? "namespaces.copied" : "namespaces.copied.partly", name,
                    environment, copy.items(), String.join(", ", copy.leftOut()));
            return "redirect:/console/ns/" + name;
        })).orElseGet(() -> copyForm(environment, rights, api, model));
    }

    @GetMapping("/{environment}/settings")
    String settings(@PathVariable String environment, Rights rights, Api api, Model model) {
        rights.require(Permission.ADMINISTER, environment);
        show(environment, api, model);
        return VIEWS + "settings";
    }

    @PostMapping("/{environment}/settings")
    String save(@PathVariable String environment, @ModelAttribute("form") EnvironmentForm form, Rights rights, Api api,
            Model model, HttpServletResponse response, RedirectAttributes redirect) {
        // This fails if it does not exist, where the call below would create it.
        String page = settings(environment, rights, api, model);
        try {
            return attempt(model, response, () -> {
                api.tell(ApiCall.put(ONE, environment).body(form.settings(rights)));
                Flash.done(redirect, "namespaces.saved", environment);
                return LIST;
            }).orElse(page);
        } catch (ConfirmationNeededException e) {
            response.setStatus(e.problem().status());
            model.addAttribute("inUse", e.problem().violations().getFirst());
            return page;
        }
    }

    @GetMapping("/{environment}/delete")
    String deleteForm(@PathVariable String environment, Api api, Model model) {
        model.addAttribute("deletion",
                api.ask(ApiCall.delete(ONE, environment).query("preview", true).readOnly(), Deletion.class));
        return VIEWS + "delete";
    }

    @PostMapping("/{environment}/delete")
    String delete(@PathVariable String environment, @RequestParam(defaultValue = "") String confirm, Api api,
            Model model,
            HttpServletResponse response, WayBack back, RedirectAttributes redirect) {
        if (!environment.equals(confirm.strip())) {
            response.setStatus(400);
            model.addAttribute("mistyped", true);
            return deleteForm(environment, api, model);
        }
        api.tell(ApiCall.delete(ONE, environment).query("confirm", environment));
        Flash.done(redirect, "namespaces.delete.done", environment);
        return back.or("/console/namespaces", "/console/namespaces/" + environment, "/console/ns/" + environment);
    }

    @GetMapping("/{environment}/undelete")
    String undeleteForm(@PathVariable String environment, Api api, Model model) {
        model.addAttribute("former", deleted(api, environment).orElseThrow(NoSuchPageException::new));
        return VIEWS + "undelete";
    }

    @PostMapping("/{environment}/undelete")
    String undelete(@PathVariable String environment, Api api, WayBack back, RedirectAttributes redirect) {
        Environment undeleted = api.ask(ApiCall.post(ONE + "/undelete", environment), Environment.class);
        Flash.done(redirect, "namespaces.undelete.done", undeleted.name());
        return back.or("/console/namespaces", "/console/namespaces/new");
    }

    private static void show(String environment, Api api, Model model) {
        Environment present = api.ask(ApiCall.get(ONE, environment), Environment.class);
        model.addAttribute("present", present).asMap().putIfAbsent("form", EnvironmentForm.of(present));
    }

    private static Optional<Environment> deleted(Api api, @Nullable String name) {
        return api.list(ApiCall.get("/environments").query("deleted", true), Environment.class).items().stream()
                .filter(one -> one.deletedAt() != null && one.name().equals(name)).findFirst();
    }

    /** Returns the form's name if it is valid and free. The API would change an environment that exists. */
    private static Optional<String> newName(EnvironmentForm form, Shell shell, Model model,
            HttpServletResponse response) {
        String name = Objects.requireNonNullElse(form.name(), "");
        if (Shells.isNamespace(name) && shell.environments().find(name).isEmpty()) {
            return Optional.of(name);
        }
        response.setStatus(400);
        model.addAttribute("nameFlaw", Shells.isNamespace(name) ? "namespaces.exists" : "namespaces.invalid");
        return Optional.empty();
    }

    /** Returns the next view, or empty after the server's refusal has been added to the form. */
    private static Optional<String> attempt(Model model, HttpServletResponse response, Supplier<String> action) {
        try {
            return Optional.of(action.get());
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return Optional.empty();
        }
    }
}
