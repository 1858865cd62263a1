package dev.roster.console.access;

import dev.roster.api.security.Application;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

/** Applications of a namespace that call by themselves, and their tokens. */
@Controller
@RequestMapping("/console/ns/{ns}/applications")
class ApplicationsController {
    private static final String LIST = "redirect:/console/ns/{ns}/applications";
    private static final String APPLICATION = LIST + "/{application}";
    private static final int PAGE_SIZE = 100;
    /** For how long tokens can be renewed; zero is never. */
    private static final List<Duration> RENEWABLE = List.of(Duration.ZERO, Duration.ofDays(90), Duration.ofDays(366),
            Duration.ofDays(1096), Duration.ofDays(3660));

    private final Gateway gateway;
    private final Moments moments;

    ApplicationsController(Gateway gateway, Moments moments) {
        this.gateway = gateway;
        this.moments = moments;
    }

    @ModelAttribute("lifetimes")
    List<Duration> lifetimes() {
        return TokenForm.LIFETIMES;
    }

    @ModelAttribute("renewable")
    List<Duration> renewable() {
        return RENEWABLE;
    }

    @GetMapping
    String list(@PathVariable String ns, @RequestParam(required = false) @Nullable String cursor, Rights rights,
            Api api, Model model) {
        rights.require(Role.ADMIN, ns);
        return page(ns, cursor, api, model);
    }

    @PostMapping
    String create(@PathVariable String ns, @RequestParam String name, @RequestParam(defaultValue = "") String profiles,
            Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        String wanted = name.strip();
        Flaw flaw;
        try {
            if (find(api, ns, wanted).isEmpty()) {
                api.tell(ApiCall.put("/namespaces/{ns}/applications/{application}", ns, wanted).body(new ApplicationRequest(Names.in(profiles))));
                Flash.done(redirect, "applications.created", wanted);
                redirect.addAttribute("ns", ns).addAttribute("application", wanted);
                return APPLICATION;
            }
            // PUT would change that one, which is not what this form says.
            flaw = Flaw.of("name", "applications.flaw.exists");
        } catch (RefusedException e) {
            flaw = Flaw.of(e, "name");
        }
        response.setStatus(400);
        model.addAttribute("flaw", flaw);
        model.addAttribute("name", wanted);
        model.addAttribute("profiles", profiles);
        return page(ns, null, api, model);
    }

    @GetMapping("/{application}")
    String application(@PathVariable String ns, @PathVariable String application, Rights rights, Api api,
            Model model, HttpServletResponse response) {
        rights.require(Role.ADMIN, ns);
        model.addAttribute("form", TokenForm.EMPTY);
        return page("console/access/application", ns, application, api, model, response);
    }

    @PostMapping("/{application}")
    String change(@PathVariable String ns, @PathVariable String application,
            @RequestParam(defaultValue = "") String profiles, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        redirect.addAttribute("ns", ns).addAttribute("application", application);
        if (find(api, ns, application).isEmpty()) {
            // PUT would make one, and the page says that it is gone.
            return APPLICATION;
        }
        try {
            api.tell(ApiCall.put("/namespaces/{ns}/applications/{application}", ns, application).body(new ApplicationRequest(Names.in(profiles))));
            Flash.done(redirect, "applications.changed", application);
        } catch (RefusedException e) {
            model.addAttribute("flaw", Flaw.of(e, "profiles")).addAttribute("typed", profiles)
                    .addAttribute("form", TokenForm.EMPTY);
            response.setStatus(400);
            return page("console/access/application", ns, application, api, model, response);
        }
        return APPLICATION;
    }

    @PostMapping("/{application}/tokens")
    String issue(@PathVariable String ns, @PathVariable String application, @RequestParam String description,
            @RequestParam Duration lifetime, @RequestParam(defaultValue = "false") boolean secrets,
            @RequestParam(defaultValue = "PT0S") Duration renewableFor,
            @RequestParam(defaultValue = "") String password, ConsoleUser user, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        TokenForm form = new TokenForm(description.strip(), lifetime, secrets, renewableFor);
        try {
            Api maker = user.token() == null ? api : gateway.api(user.name(), password);
            Flash.issued(redirect, maker.ask(ApiCall.post("/namespaces/{ns}/applications/{application}/tokens", ns, application).body(new ApplicationTokenRequest(
                    form.description(), lifetime, secrets, renewableFor.isZero() ? null : renewableFor)), IssuedToken.class));
            redirect.addAttribute("ns", ns).addAttribute("application", application);
            return APPLICATION;
        } catch (RefusedException e) {
            model.addAttribute("flaw", TokenForm.flaw(e));
            response.setStatus(400);
        }
        model.addAttribute("form", form);
        return page("console/access/application", ns, application, api, model, response);
    }

    @GetMapping("/{application}/delete")
    String confirmDeletion(@PathVariable String ns, @PathVariable String application, Rights rights, Api api,
            Model model, HttpServletResponse response) {
        rights.require(Role.ADMIN, ns);
        return page("console/access/application-delete", ns, application, api, model, response);
    }

    @PostMapping("/{application}/delete")
    String delete(@PathVariable String ns, @PathVariable String application, Api api,
            RedirectAttributes redirect) {
        try {
            api.tell(ApiCall.delete("/namespaces/{ns}/applications/{application}", ns, application));
        } catch (RefusedException e) {
            if (!e.is("holder-not-found")) {
                throw e;
            }
        }
        Flash.done(redirect, "applications.deleted", application);
        redirect.addAttribute("ns", ns);
        return LIST;
    }

    static Optional<Application> find(Api api, String ns, String name) {
        return api.all(ApiCall.get("/namespaces/{ns}/applications", ns), Application.class).filter(found -> found.name().equals(name))
                .findFirst();
    }

    private String page(String ns, @Nullable String cursor, Api api, Model model) {
        model.addAttribute("page", api.list(ApiCall.get("/namespaces/{ns}/applications", ns).query("limit", PAGE_SIZE).query("cursor", cursor), Application.class));
        model.addAttribute("ends", EndingTokens.byApplication(api, ns, moments.now()));
        model.addAttribute("first", cursor == null);
        return "console/access/applications";
    }

    private String page(String view, String ns, String name, Api api, Model model,
            HttpServletResponse response) {
        model.addAttribute("name", name);
        Optional<Application> found = find(api, ns, name);
        if (found.isEmpty()) {
            response.setStatus(404);
            return "console/access/application-gone";
        }
        model.addAttribute("present", found.get());
        model.addAttribute("held", Held.find(api, ns, "application:" + ns + ":" + name));
        model.addAttribute("end", EndingTokens.byApplication(api, ns, moments.now()).get(name));
        return view;
    }
}
