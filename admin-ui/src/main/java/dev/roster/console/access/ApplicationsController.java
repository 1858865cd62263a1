package dev.roster.console.access;

import dev.roster.api.overview.ExpiringToken;
import dev.roster.api.overview.Overview;
import dev.roster.api.security.Application;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Token;
import dev.roster.client.ApiCall;
import dev.roster.client.TokenLife;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Flaw;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    private static final int MAX_FINDINGS = 200;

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
        return TokenForm.RENEWABLE;
    }

    @GetMapping
    String list(@PathVariable String ns, @RequestParam(required = false) @Nullable String cursor, Rights rights,
            Api api, Model model) {
        rights.require(Permission.ADMINISTER, ns);
        return page(ns, cursor, api, model);
    }

    @GetMapping("/{application}")
    String application(@PathVariable String ns, @PathVariable String application, Rights rights, Api api, Model model) {
        return tab(ns, application, rights, api, model);
    }

    @PostMapping("/{application}")
    String change(@PathVariable String ns, @PathVariable String application,
            @RequestParam(defaultValue = "") String profiles, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        redirect.addAttribute("ns", ns).addAttribute("application", application);
        if (find(api, ns, application).isEmpty()) {
            // PUT would create it again.
            Flash.problem(redirect, "applications.gone");
            return APPLICATION;
        }
        try {
            api.tell(ApiCall.put("/namespaces/{ns}/applications/{application}", ns, application)
                    .body(new ApplicationRequest(Names.in(profiles))));
            Flash.done(redirect, "applications.changed", application);
        } catch (RefusedException e) {
            model.addAttribute("flaw", Flaw.of(e, "profiles")).addAttribute("typed", profiles);
            response.setStatus(400);
            return tab(ns, application, rights, api, model);
        }
        return APPLICATION;
    }

    @PostMapping("/{application}/tokens")
    String issue(@PathVariable String ns, @PathVariable String application, @RequestParam String description,
            @RequestParam Duration lifetime, @RequestParam(defaultValue = "false") boolean secrets,
            @RequestParam(defaultValue = "PT0S") Duration renewableFor,
            @RequestParam(defaultValue = "") String password, ConsoleUser user, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        TokenForm form = new TokenForm(description.strip(), lifetime, secrets, renewableFor);
        try {
            Api maker = user.tokenId() == null ? api : gateway.api(user.name(), password);
            Flash.issued(redirect, form.issue(maker, ns, application));
            redirect.addAttribute("ns", ns).addAttribute("application", application);
            return APPLICATION;
        } catch (RefusedException e) {
            model.addAttribute("flaw", user.isOfProvider() ? Flaw.of(e, "description") : TokenForm.flaw(e));
            response.setStatus(400);
        }
        model.addAttribute("form", form);
        return tab(ns, application, rights, api, model);
    }

    static Optional<Application> find(Api api, String ns, String name) {
        return api.all(ApiCall.get("/namespaces/{ns}/applications", ns), Application.class)
                .filter(found -> found.name().equals(name))
                .findFirst();
    }

    private String page(String ns, @Nullable String cursor, Api api, Model model) {
        model.addAttribute("page", api.list(
                ApiCall.get("/namespaces/{ns}/applications", ns).query("limit", PAGE_SIZE).query("cursor", cursor),
                Application.class));
        model.addAttribute("ends", EndingTokens.byApplication(api, ns, moments.now()));
        model.addAttribute("retired",
                RetirementController.retired(api).filter(one -> one.namespace().equals(ns)).toList());
        model.addAttribute("first", cursor == null);
        return "console/access/applications";
    }

    static List<Token> tokens(Api api, String ns, String name) {
        return api.all(ApiCall.get("/tokens"), Token.class)
                .filter(token -> (ns + ":" + name).equals(token.application()))
                .sorted(Comparator.comparing(Token::createdAt).reversed()).toList();
    }

    /** The server lists grants, service accounts and tokens only for admins; other users see their own access. */
    private String tab(String ns, String name, Rights rights, Api api, Model model) {
        List<Grant> own = ApplicationGrants.of(rights, ns, name);
        if (own.isEmpty() && !rights.may(Permission.READ_ITEMS, ns, name)) {
            rights.require(Permission.READ_SERVICES, ns, name);
        }
        Overview overview = api.ask(ApiCall.get("/namespaces/{ns}/overview", ns).query("limit", MAX_FINDINGS),
                Overview.class);
        Optional<Instant> end = Objects.requireNonNullElse(overview.tokens(), List.<ExpiringToken>of()).stream()
                .filter(token -> token.application().equals(name)).map(ExpiringToken::expiresAt).findFirst();
        boolean admin = rights.may(Permission.ADMINISTER, ns);
        if (admin) {
            model.addAttribute("held", Held.find(api, ns, "application:" + ns + ":" + name));
            List<Token> tokens = tokens(api, ns, name);
            Set<String> ending = EndingTokens.among(tokens, moments.now());
            end = end.or(() -> tokens.stream().filter(token -> ending.contains(token.id()))
                    .map(token -> TokenLife.of(token).end()).min(Instant::compareTo));
            // An application that reads secrets would not start with a replacement that masks them.
            model.asMap().putIfAbsent("form",
                    TokenForm.of(name, tokens.stream().anyMatch(token -> token.secretNamespaces().contains(ns))));
            model.addAttribute("tokens", tokens).addAttribute("ending", ending);
            Application present = find(api, ns, name).orElse(null);
            model.addAttribute("present", present);
            if (present != null && present.pipeline() && rights.mayEverywhere(Permission.ADMINISTER)) {
                model.addAttribute("granted", api.list(ApiCall.get("/grants/{holder}", "application:" + ns + ":" + name)
                        .query("limit", PAGE_SIZE), HolderGrants.class));
            }
            model.addAttribute("holders", ApplicationGrants.list(api, rights, ns, name));
        }
        model.addAttribute("name", name).addAttribute("admin", admin).addAttribute("own", own);
        model.addAttribute("end", end.orElse(null));
        return "console/access/application";
    }
}
