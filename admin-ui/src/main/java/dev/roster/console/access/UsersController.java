package dev.roster.console.access;

import dev.roster.api.security.Group;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Role;
import dev.roster.api.security.User;
import dev.roster.api.security.UserRequest;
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

@Controller
@RequestMapping("/console/users")
class UsersController {
    private static final String LIST = "redirect:/console/users";
    private static final String USER = "redirect:/console/users/{name}";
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
    String list(@RequestParam(required = false) @Nullable String cursor, Rights rights, Api api,
            Model model) {
        rights.requireEverywhere(Permission.ADMINISTER);
        return page(api, cursor, model);
    }

    @PostMapping
    String create(@RequestParam String name, @RequestParam Role role, @RequestParam String password, Api api,
            Model model, HttpServletResponse response, RedirectAttributes redirect) {
        String wanted = name.strip();
        try {
            if (find(api, wanted).isPresent()) {
                // PUT would change that user, which is not what this form says.
                return refused(Flaw.of("name", "users.flaw.exists"), wanted, role, api, model, response);
            }
            api.tell(ApiCall.put("/users/{name}", wanted).body(new UserRequest(role, password)));
        } catch (RefusedException e) {
            return refused(Flaw.of(e, "name"), wanted, role, api, model, response);
        }
        Flash.done(redirect, "users.created", wanted);
        return LIST;
    }

    /** @param delete whether the deletion is to be confirmed */
    @GetMapping("/{name}")
    String user(@PathVariable String name, @RequestParam(defaultValue = "false") boolean delete, Rights rights, Api api,
            Model model, HttpServletResponse response) {
        rights.requireEverywhere(Permission.ADMINISTER);
        User user = find(api, name).orElse(null);
        model.addAttribute("name", name);
        if (user == null) {
            response.setStatus(404);
            return "console/access/user-gone";
        }
        model.asMap().putIfAbsent("choice", SecretsChoice.of(user.secrets(), user.secretNamespaces()));
        model.addAttribute("subject", user).addAttribute("granted", api
                .list(ApiCall.get("/grants/{holder}", "user:" + name).query("limit", PAGE_SIZE), HolderGrants.class));
        model.addAttribute("groups",
                api.all(ApiCall.get("/groups"), Group.class).filter(group -> group.members().contains(name)).toList());
        IssuedTokens.show(api, name, model);
        return delete ? "console/access/user-delete" : "console/access/user";
    }

    /** As in the API, what a form leaves out stays as it is. */
    @PostMapping("/{name}")
    String change(@PathVariable String name, @RequestParam(required = false) @Nullable Role role,
            @RequestParam(required = false) @Nullable String password,
            @RequestParam(required = false) @Nullable Scope secrets, @RequestParam(defaultValue = "") String namespaces,
            Rights rights, Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        SecretsChoice choice = secrets == null ? null : new SecretsChoice(secrets, namespaces.strip());
        Flaw flaw = choice == null ? null : choice.flaw();
        try {
            if (flaw == null) {
                api.tell(ApiCall.put("/users/{name}", name).body(choice == null
                        ? new UserRequest(role, password)
                        : new UserRequest(role, password, choice.everywhere(), choice.names())));
                Flash.done(redirect, password != null
                        ? "users.password-changed"
                        : role != null ? "users.role-changed" : "users.secrets-changed", name);
                return USER;
            }
        } catch (RefusedException e) {
            if (e.is("conflict")) {
                Flash.problem(redirect, "users.last-admin");
                return USER;
            }
            flaw = Flaw.of(e, "password");
        }
        response.setStatus(400);
        return user(name, false, rights, api, model.addAttribute("flaw", flaw).addAttribute("choice", choice),
                response);
    }

    @PostMapping("/{name}/delete")
    String delete(@PathVariable String name, Api api, RedirectAttributes redirect) {
        // Asked first, since admins may delete themselves.
        String next = IssuedTokens.afterRemoval(api, name, LIST, redirect);
        try {
            api.tell(ApiCall.delete("/users/{name}", name));
        } catch (RefusedException e) {
            if (e.is("conflict")) {
                Flash.problem(redirect, "users.last-admin");
                return LIST;
            }
            if (!e.is("user-not-found")) {
                throw e;
            }
        }
        Flash.done(redirect, "users.deleted", name);
        return next;
    }

    private static String page(Api api, @Nullable String cursor, Model model) {
        model.addAttribute("page",
                api.list(ApiCall.get("/users").query("limit", PAGE_SIZE).query("cursor", cursor), User.class));
        model.addAttribute("first", cursor == null);
        return "console/access/users";
    }

    private static String refused(Flaw flaw, String name, Role role, Api api, Model model,
            HttpServletResponse response) {
        response.setStatus(400);
        model.addAttribute("flaw", flaw);
        model.addAttribute("name", name);
        model.addAttribute("role", role);
        return page(api, null, model);
    }

    private static Optional<User> find(Api api, String name) {
        return api.all(ApiCall.get("/users"), User.class).filter(user -> user.name().equals(name)).findFirst();
    }
}
