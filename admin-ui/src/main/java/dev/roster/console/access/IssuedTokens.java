package dev.roster.console.access;

import dev.roster.api.security.Token;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.List;
import java.util.Set;
import org.springframework.ui.Model;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The tokens of applications and pipelines that a person has issued, which outlive the person's removal. */
final class IssuedTokens {
    private IssuedTokens() {}

    /** Adds them for the template {@code console/access/issued}. */
    static void show(Api api, String person, Model model) {
        model.addAttribute("issuedTokens", of(api, person)).addAttribute("ending", Set.of());
    }

    /** Returns the redirect after a removal: to the tokens to replace, if there are any. */
    static String afterRemoval(Api api, String person, String otherwise, RedirectAttributes redirect) {
        if (of(api, person).isEmpty()) {
            return otherwise;
        }
        redirect.addAttribute("issuer", person);
        return "redirect:/console/tokens";
    }

    private static List<Token> of(Api api, String person) {
        return api.all(ApiCall.get("/tokens").query("issuer", person), Token.class)
                .filter(token -> token.application() != null).toList();
    }
}
