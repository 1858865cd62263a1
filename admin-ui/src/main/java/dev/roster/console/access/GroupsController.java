package dev.roster.console.access;

import dev.roster.api.security.Group;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.access.SecretsChoice.Scope;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Flaw;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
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

/** Groups of users: those who may do the same. */
@Controller
@RequestMapping("/console/groups")
class GroupsController {
    private static final String LIST = "redirect:/console/groups";
    private static final int PAGE_SIZE = 100;

    @ModelAttribute("roles")
    Role[] roles() {
        return Role.values();
    }

    @ModelAttribute("scopes")
    Scope[] scopes() {
        return Scope.values();
    }

    @GetMapping
    String list(@RequestParam(required = false) @Nullable String cursor, Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        return page(api, cursor, model);
    }

    @PostMapping
    String create(@RequestParam String name, @RequestParam Role role, @RequestParam(defaultValue = "") String members,
            Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        String wanted = name.strip();
        Flaw flaw;
        try {
            api.tell(ApiCall.put("/groups/{group}", wanted).body(new GroupRequest(role, Names.in(members), 0L)));
            Flash.done(redirect, "groups.created", wanted);
            return LIST;
        } catch (RefusedException e) {
            flaw = e.is("conflict") && find(api, wanted).isPresent()
                    ? Flaw.of("name", "groups.flaw.exists")
                    : flaw(e, wanted);
        }
        response.setStatus(400);
        model.addAttribute("flaw", flaw);
        model.addAttribute("name", wanted);
        model.addAttribute("role", role);
        model.addAttribute("members", members);
        return page(api, null, model);
    }

    /** @param delete whether the deletion is to be confirmed */
    @GetMapping("/{name}")
    String group(@PathVariable String name, @RequestParam(defaultValue = "false") boolean delete, Rights rights,
            Api api,
            Model model, HttpServletResponse response) {
        rights.requireEverywhere(Permission.ADMINISTER);
        Group group = find(api, name).orElse(null);
        model.addAttribute("name", name);
        if (group == null) {
            response.setStatus(404);
            return "console/access/group-gone";
        }
        model.asMap().putIfAbsent("choice", SecretsChoice.of(group.secrets(), group.secretNamespaces()));
        model.addAttribute("group", group).addAttribute("granted", api
                .list(ApiCall.get("/grants/{holder}", "group:" + name).query("limit", PAGE_SIZE), HolderGrants.class));
        return delete ? "console/access/group-delete" : "console/access/group";
    }

    /** Changes role and members, or the secret access. A group that others have changed meanwhile stays as they left it. */
    @PostMapping("/{name}")
    String change(@PathVariable String name, @RequestParam long revision,
            @RequestParam(required = false) @Nullable Role role, @RequestParam(defaultValue = "") String members,
            @RequestParam(required = false) @Nullable Scope secrets, @RequestParam(defaultValue = "") String namespaces,
            Rights rights, Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        SecretsChoice choice = secrets == null ? null : new SecretsChoice(secrets, namespaces.strip());
        Flaw flaw = choice == null ? null : choice.flaw();
        try {
            if (flaw == null) {
                api.tell(ApiCall.put("/groups/{group}", name).body(choice == null
                        ? new GroupRequest(role, Names.in(members), revision)
                        : new GroupRequest(null, null, revision, choice.everywhere(), choice.names())));
                Flash.done(redirect, choice == null ? "groups.changed" : "users.secrets-changed", name);
                return LIST + "/{name}";
            }
        } catch (RefusedException e) {
            if (e.is("conflict") && find(api, name).filter(group -> group.revision() == revision).isEmpty()) {
                Flash.problem(redirect, "access.overtaken");
                return LIST + "/{name}";
            }
            flaw = choice == null ? flaw(e, name) : Flaw.of(e, SecretsChoice.FIELD);
        }
        response.setStatus(400);
        model.addAttribute(choice == null ? "flaw" : "secretsFlaw", flaw).addAttribute("choice", choice)
                .addAttribute("typed", members).addAttribute("chosen", role);
        return group(name, false, rights, api, model, response);
    }

    @PostMapping("/{name}/delete")
    String delete(@PathVariable String name, Api api, RedirectAttributes redirect) {
        api.tellUnlessGone(ApiCall.delete("/groups/{group}", name), "holder-not-found");
        Flash.done(redirect, "groups.deleted", name);
        return LIST;
    }

    private static String page(Api api, @Nullable String cursor, Model model) {
        model.addAttribute("page",
                api.list(ApiCall.get("/groups").query("limit", PAGE_SIZE).query("cursor", cursor), Group.class));
        model.addAttribute("first", cursor == null);
        return "console/access/groups";
    }

    private static Optional<Group> find(Api api, String name) {
        return api.all(ApiCall.get("/groups"), Group.class).filter(group -> group.name().equals(name)).findFirst();
    }

    /** What is wrong with names is said of the group if it is about its own, else of the members. */
    private static Flaw flaw(RefusedException e, String group) {
        boolean own = e.problem().violations().stream().anyMatch(violation -> group.equals(violation.value()));
        return own ? Flaw.of(e, "name") : Flaw.said("members", e);
    }
}
