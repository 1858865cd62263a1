package dev.roster.console.account;

import dev.roster.api.security.UserRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.SessionRenewal;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

@Controller
class AccountController {
    private static final String VIEW = "console/account/account";

    private final Gateway gateway;
    private final SessionRenewal sessions;

    AccountController(Gateway gateway, SessionRenewal sessions) {
        this.gateway = gateway;
        this.sessions = sessions;
    }

    @GetMapping("/console/account")
    String page() {
        return VIEW;
    }

    @PostMapping("/console/account/password")
    String changePassword(@RequestParam String current, @RequestParam String password, @RequestParam String repeated,
            ConsoleUser user, Model model, HttpServletRequest request, HttpServletResponse response,
            RedirectAttributes redirect) {
        PasswordFlaw flaw = flaw(current, password, repeated, user);
        if (flaw != null) {
            response.setStatus(flaw.status());
            model.addAttribute("flaw", flaw);
            return VIEW;
        }
        sessions.renew(user.name(), password, request, response);
        Flash.done(redirect, "account.password.changed");
        return "redirect:/console/account";
    }

    private @Nullable PasswordFlaw flaw(String current, String password, String repeated, ConsoleUser user) {
        if (!password.equals(repeated)) {
            return PasswordFlaw.REPEATED;
        }
        try {
            gateway.api(user.name(), current)
                    .tell(ApiCall.put("/users/{name}", user.name()).body(new UserRequest(null, password)));
            return null;
        } catch (RefusedException e) {
            return switch (e.status()) {
                case 400 -> PasswordFlaw.PASSWORD;
                case 401 -> PasswordFlaw.CURRENT;
                case 429 -> PasswordFlaw.THROTTLED;
                default -> throw e;
            };
        }
    }
}
