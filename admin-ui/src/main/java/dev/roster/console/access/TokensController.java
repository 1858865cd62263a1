package dev.roster.console.access;

import dev.roster.api.Page;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import dev.roster.api.security.Token;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.access.SecretsChoice.Scope;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.SessionToken;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Flaw;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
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

@Controller
@RequestMapping("/console/tokens")
class TokensController {
    private static final int PAGE_SIZE = 100;

    private final Gateway gateway;
    private final Moments moments;

    TokensController(Gateway gateway, Moments moments) {
        this.gateway = gateway;
        this.moments = moments;
    }

    @ModelAttribute("lifetimes")
    List<Duration> lifetimes(ConsoleUser user) {
        // The server gives the users of a directory no token that lasts longer than a session.
        return TokenForm.LIFETIMES.stream().filter(one -> !user.isExternal() || one.compareTo(SessionToken.TTL) <= 0)
                .toList();
    }

    @ModelAttribute("scopes")
    Scope[] scopes() {
        return Scope.values();
    }

    /** A token may do at most what its maker may. */
    @ModelAttribute("roles")
    List<Role> roles(Rights rights) {
        return Arrays.stream(Role.values())
                .filter(role -> role != Role.NONE && role.compareTo(rights.identity().role()) <= 0)
                .toList();
    }

    @GetMapping
    String list(@RequestParam(required = false) @Nullable String cursor,
            @RequestParam(required = false) @Nullable String issuer, Api api, Model model) {
        model.addAttribute("issuer", issuer);
        model.addAttribute("lifetime", TokenForm.DEFAULT_LIFETIME);
        model.addAttribute("choice", SecretsChoice.NONE);
        return page(api, cursor, model);
    }

    @PostMapping
    String issue(@RequestParam String description, @RequestParam Role role, @RequestParam Duration lifetime,
            @RequestParam(defaultValue = "NONE") Scope secrets, @RequestParam(defaultValue = "") String namespaces,
            @RequestParam(defaultValue = "") String places, @RequestParam(defaultValue = "") String password,
            ConsoleUser user, Rights rights, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        String purpose = description.strip();
        SecretsChoice choice = new SecretsChoice(secrets, namespaces.strip());
        List<NamespaceGrants> limits = Names.in(places).stream()
                .map(place -> OwnGrants.atMost(rights.identity(), role, place)).toList();
        Flaw flaw = limits.stream().anyMatch(limit -> limit.grants().isEmpty())
                ? Flaw.of("places", "tokens.flaw.places")
                : choice.flaw();
        if (flaw == null) {
            try {
                // A session makes no token that lives longer than itself; whoever shows the password does.
                Api maker = user.token() == null ? api : gateway.api(user.name(), password);
                Flash.issued(redirect,
                        maker.ask(ApiCall.post("/tokens")
                                .body(new TokenRequest(purpose, role, lifetime, choice.everywhere(), choice.names(),
                                        limits.isEmpty() ? null : limits)),
                                IssuedToken.class));
                return "redirect:/console/tokens";
            } catch (RefusedException e) {
                flaw = TokenForm.flaw(e);
            }
        }
        response.setStatus(400);
        model.addAttribute("flaw", flaw);
        model.addAttribute("description", purpose);
        model.addAttribute("role", role);
        model.addAttribute("lifetime", lifetime);
        model.addAttribute("choice", choice);
        model.addAttribute("places", places);
        return page(api, null, model);
    }

    @PostMapping("/{id}/narrow")
    String narrow(@PathVariable String id, Api api, WayBack back, RedirectAttributes redirect) {
        api.tell(ApiCall.post("/tokens/{id}/narrowing", id));
        Flash.done(redirect, "tokens.narrowed");
        return back.or("/console/tokens");
    }

    @GetMapping("/{id}/revoke")
    String confirmRevocation(@PathVariable String id, Api api, Model model, WayBack back, RedirectAttributes redirect) {
        Optional<Token> token = api.all(ApiCall.get("/tokens"), Token.class).filter(one -> one.id().equals(id))
                .findFirst();
        if (token.isEmpty()) {
            Flash.problem(redirect, "tokens.gone");
            return back.or("/console/tokens");
        }
        model.addAttribute("token", token.get());
        return "console/access/token-revoke";
    }

    @PostMapping("/{id}/revoke")
    String revoke(@PathVariable String id, Api api, WayBack back, RedirectAttributes redirect) {
        api.tellUnlessGone(ApiCall.delete("/tokens/{id}", id), "token-not-found");
        Flash.done(redirect, "tokens.revoked");
        return back.or("/console/tokens");
    }

    private String page(Api api, @Nullable String cursor, Model model) {
        // The pager keeps no filter, so an issuer's tokens are on one page.
        Page<Token> page = model.getAttribute("issuer") instanceof String issuer
                ? new Page<>(0, api.all(ApiCall.get("/tokens").query("issuer", issuer), Token.class).toList(), null)
                : api.list(ApiCall.get("/tokens").query("limit", PAGE_SIZE).query("cursor", cursor), Token.class);
        model.addAttribute("page", page);
        Set<String> ending = EndingTokens.among(page.items(), moments.now());
        model.addAttribute("ending", ending);
        model.addAttribute("tokens", page.items().stream().filter(token -> !SessionToken.matches(token))
                .sorted(Comparator.comparing((Token token) -> !ending.contains(token.id()))
                        .thenComparing(Token::description, String.CASE_INSENSITIVE_ORDER))
                .toList());
        model.addAttribute("sessions", page.items().stream().filter(SessionToken::matches)
                .sorted(Comparator.comparing(Token::createdAt).reversed()).toList());
        model.addAttribute("first", cursor == null);
        return "console/access/tokens";
    }
}
