package dev.roster.console.git;

import dev.roster.api.config.GitStatus;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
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

/** How a namespace stands with its repository, and the form that sets it up. */
@Controller
@RequestMapping("/console/ns/{ns}/git")
class GitPagesController {
    private static final String GIT = "/namespaces/{namespace}/git";
    private static final String BACK = "redirect:/console/ns/{ns}/git";
    /** Longer than a server waits for its turn and for a repository, unless it is told otherwise. */
    private static final Duration FETCH_TIME = Duration.ofSeconds(90);

    @GetMapping
    String show(@PathVariable String ns, @RequestParam(defaultValue = "false") boolean stop, Api api, Model model) {
        model.addAttribute("git", find(ns, api).orElse(null)).addAttribute("stop", stop);
        return "console/git/git";
    }

    @GetMapping("/settings")
    String settings(@PathVariable String ns, Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        Optional<GitStatus> git = find(ns, api);
        return form(git.orElse(null), git.map(GitForm::of).orElse(GitForm.NEW), model);
    }

    @PostMapping("/settings")
    String save(@PathVariable String ns, GitForm form, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        try {
            api.tell(
                    ApiCall.put(GIT, ns).replacing(Objects.requireNonNullElse(form.number(), 0L)).body(form.request()));
            Flash.done(redirect, "git.saved");
            return BACK;
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return form(find(ns, api).orElse(null), form, model);
        }
    }

    @PostMapping("/fetch")
    String fetch(@PathVariable String ns, @RequestParam(required = false) @Nullable String confirm, Api api,
            RedirectAttributes redirect) {
        GitStatus git = api.ask(ApiCall.post(GIT + "/fetch", ns).query("confirm", confirm).patient(FETCH_TIME),
                GitStatus.class);
        if (git.failure() == null) {
            Flash.done(redirect, "git.fetched");
        } else {
            Flash.problem(redirect, "git.fetched.nothing");
        }
        return BACK;
    }

    @PostMapping("/stop")
    String stop(@PathVariable String ns, Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.delete(GIT, ns));
        Flash.done(redirect, "git.stopped");
        return BACK;
    }

    private static Optional<GitStatus> find(String ns, Api api) {
        return api.find(ApiCall.get(GIT, ns), GitStatus.class, "git-source-not-found");
    }

    private static String form(@Nullable GitStatus git, GitForm form, Model model) {
        model.addAttribute("git", git).addAttribute("form", form);
        return "console/git/settings";
    }
}
