package dev.roster.console.access;

import dev.roster.api.security.OnboardingRequest;
import dev.roster.api.security.OnboardingResult;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.ConfirmationNeededException;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flaw;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Shell;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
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
    /** The server judges a name only if it can be a path segment. */
    private static final Pattern SEGMENT = Pattern.compile("\\w[\\w.-]{0,299}");

    private final Gateway gateway;

    OnboardingController(Gateway gateway) {
        this.gateway = gateway;
    }

    /** A link may fill in the name and the environments, but not who gets access. */
    @GetMapping
    String form(@RequestParam(defaultValue = "") String name, @RequestParam(defaultValue = "") String environments,
            @ModelAttribute(name = "shell", binding = false) Shell shell, Rights rights, Model model) {
        show(name, Names.in(environments), shell, rights, model);
        return VIEW;
    }

    /** Responds without a redirect, because the tokens would not fit into a cookie. */
    @PostMapping
    String create(@RequestParam MultiValueMap<String, String> fields, @RequestParam(defaultValue = "") String password,
            @ModelAttribute(name = "shell", binding = false) Shell shell, ConsoleUser user, Rights rights, Api api,
            Model model, HttpServletResponse response) {
        UnaryOperator<String> text = field -> String.join(" ", fields.getOrDefault(field, List.of())).strip();
        String name = text.apply("application");
        List<String> environments = shell.environments()
                .inOrder(Names.in(text.apply("environments") + " " + text.apply("namespaces")));
        show(name, environments, shell, rights, model);
        OnboardingRequest form = new OnboardingRequest(environments, Forms.textOrNull(text.apply("team")),
                Names.in(text.apply("members")), fields.containsKey("onCall"), Names.in(text.apply("profiles")),
                fields.containsKey("secrets"));
        model.addAttribute("form", form).addAttribute("confirmed", fields.getOrDefault("confirmDeletion", List.of()));
        response.setStatus(400);
        if (!SEGMENT.matcher(name).matches()) {
            model.addAttribute("flaw", Flaw.of("application", "onboarding.flaw.name"));
            return VIEW;
        }
        try {
            // A session creates no token that lives longer than itself; the password does.
            Api issuer = user.tokenId() == null ? api : gateway.api(user.name(), password);
            model.addAttribute("result", issuer
                    .ask(ApiCall.post("/applications/{name}/onboarding", name).body(form), OnboardingResult.class));
            response.setStatus(200);
        } catch (ConfirmationNeededException e) {
            model.addAttribute("questions", e.problem().violations());
        } catch (RefusedException e) {
            if (e.status() == 400 || (user.tokenId() != null && (e.status() == 401 || e.status() == 429))) {
                model.addAttribute("flaw", TokenForm.flaw(e));
            } else {
                Forms.showRefusal(e, model, response);
            }
        }
        return VIEW;
    }

    private static void show(String name, List<String> chosen, Shell shell, Rights rights, Model model) {
        String here = shell.namespace();
        if (!rights.mayAnywhere(Permission.ADMINISTER)) {
            rights.require(Permission.ADMINISTER, here);
        }
        List<String> offered = Stream.concat(Stream.of(here), shell.environments().nearest(here).stream())
                .filter(ns -> rights.may(Permission.ADMINISTER, ns)).limit(OFFERED).toList();
        model.addAttribute("name", name).addAttribute("chosen", chosen)
                .addAttribute("offered", shell.environments().inOrder(offered)).addAttribute("others",
                        chosen.stream().filter(ns -> !offered.contains(ns)).collect(Collectors.joining(", ")));
    }
}
