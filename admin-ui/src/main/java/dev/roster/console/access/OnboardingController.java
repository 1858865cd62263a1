package dev.roster.console.access;

import dev.roster.api.config.ConfigSummary;
import dev.roster.api.security.Application;
import dev.roster.api.security.Grant;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.layout.Environments;
import dev.roster.console.layout.Shell;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** One form for an application with its team, grants and tokens in several environments. */
@Controller
@RequestMapping("/console/onboarding")
class OnboardingController {
    private static final String VIEW = "console/access/onboarding";
    /** Namespaces with a checkbox; others are typed. */
    private static final int OFFERED = 12;

    private final Gateway gateway;

    OnboardingController(Gateway gateway) {
        this.gateway = gateway;
    }

    /** A link may fill in the name and the environments, but not who gets access. */
    @GetMapping
    String form(@RequestParam(defaultValue = "") String name, @RequestParam(defaultValue = "") String environments,
            Rights rights, Model model) {
        show(new OnboardingForm(name, Names.in(environments), "", List.of(), false, List.of(), false), rights, model);
        return VIEW;
    }

    /** Responds without a redirect, because the tokens and outcomes would not fit into a cookie. */
    @PostMapping
    String create(@RequestParam MultiValueMap<String, String> fields, @RequestParam(defaultValue = "") String password,
            ConsoleUser user, Rights rights, Api api, Model model, HttpServletResponse response) {
        Environments known = shell(model).environments();
        OnboardingForm form = OnboardingForm.of(fields, known);
        show(form, rights, model);
        Api tokenIssuer = user.tokenId() == null ? api : gateway.api(user.name(), password);
        Onboarding onboarding = new Onboarding(form, rights, api, user.token() == null ? null : tokenIssuer);
        Optional<Flaw> flaw = (form.name() + '-').startsWith("application-")
                ? Optional.of(Flaw.of("name", "onboarding.flaw.shared"))
                : onboarding.check();
        if (flaw.isEmpty() && !form.name().equals(fields.getFirst("takeOver"))) {
            flaw = form.environments().stream().flatMap(ns -> formerOwner(api, ns, form.name()).stream()).findFirst()
                    .map(owner -> new Flaw("name", "onboarding.flaw.takes-over", owner));
            model.addAttribute("takesOver", flaw.isPresent());
        } else if (flaw.isEmpty()) {
            model.addAttribute("takesOver", true).addAttribute("tookOver", true);
        }
        String missing = form.environments().stream().filter(ns -> known.find(ns).isEmpty())
                .collect(Collectors.joining(", "));
        boolean creates = missing.equals(fields.getFirst("create"));
        if (flaw.isEmpty() && !missing.isEmpty() && !creates) {
            flaw = Optional.of(new Flaw("others", "onboarding.flaw.missing", missing));
        }
        model.addAttribute("missing", missing).addAttribute("creates", creates);
        if (flaw.isPresent()) {
            response.setStatus(400);
            model.addAttribute("flaw", flaw.get());
            return VIEW;
        }
        List<Onboarding.Step> group = onboarding.createGroup();
        List<Onboarding.Result> results = form.environments().stream()
                .map(ns -> onboarding.createIn(ns, allDone(group))).toList();
        model.addAttribute("group", group).addAttribute("results", results);
        model.addAttribute("complete", results.stream().allMatch(result -> allDone(result.steps())));
        return VIEW;
    }

    /** Returns the application whose owners would lose items, which count as its profiles until this one exists. */
    private static Optional<String> formerOwner(Api api, String ns, String name) {
        if (!name.contains("-")) {
            return Optional.empty();
        }
        return api.all(ApiCall.get("/namespaces/{ns}/grants", ns), HolderGrants.class)
                .flatMap(held -> held.grants().stream())
                .filter(grant -> grant.kind() == Grant.Kind.OWNER && name.startsWith(grant.name() + '-')).findFirst()
                .map(Grant::name)
                .filter(_ -> api.all(ApiCall.get("/namespaces/{ns}/applications", ns), Application.class)
                        .noneMatch(one -> one.name().equals(name))
                        && api.all(ApiCall.get("/namespaces/{ns}/configs", ns).query("prefix", name),
                                ConfigSummary.class)
                                .anyMatch(item -> (item.name() + '-').startsWith(name + '-')));
    }

    private static boolean allDone(List<Onboarding.Step> steps) {
        return steps.stream().allMatch(Onboarding.Step::isDone);
    }

    private static Shell shell(Model model) {
        return (Shell) Objects.requireNonNull(model.getAttribute("shell"));
    }

    private static void show(OnboardingForm form, Rights rights, Model model) {
        Shell shell = shell(model);
        String here = shell.namespace();
        if (!rights.mayAnywhere(Permission.ADMINISTER)) {
            rights.require(Permission.ADMINISTER, here);
        }
        List<String> offered = Stream.concat(Stream.of(here), shell.environments().nearest(here).stream())
                .filter(ns -> rights.may(Permission.ADMINISTER, ns)).limit(OFFERED).toList();
        model.addAttribute("form", form).addAttribute("offered", shell.environments().inOrder(offered));
        model.addAttribute("others",
                form.environments().stream().filter(ns -> !offered.contains(ns)).collect(Collectors.joining(", ")));
    }
}
