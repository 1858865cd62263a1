package dev.roster.console.layout;

import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;

/** What forms have in common that are shown again when the server refuses them. */
public final class Forms {
    private Forms() {}

    /** What somebody wrote into a field, null if nothing. */
    public static @Nullable String textOrNull(@Nullable String field) {
        return field == null || field.isBlank() ? null : field.strip();
    }

    /**
     * Gives the page the status of a refusal, and its problem as {@code problem}.
     *
     * @throws RefusedException if the session has ended, which no form can mend
     */
    public static void showRefusal(RefusedException refusal, Model model, HttpServletResponse response) {
        if (refusal.status() == HttpStatus.UNAUTHORIZED.value()) {
            throw refusal;
        }
        response.setStatus(refusal.status());
        model.addAttribute("problem", refusal.problem());
    }

    /** Makes a change, and returns whether it was made. A refusal that its form can explain becomes {@code refusal}. */
    public static boolean carryOut(ApiCall change, Api api, Model model, HttpServletResponse response) {
        try {
            api.tell(change);
            return true;
        } catch (RefusedException e) {
            if (!Set.of(400, 404, 409, 412).contains(e.status())) {
                throw e;
            }
            response.setStatus(e.status());
            model.addAttribute("refusal", e.problem());
            return false;
        }
    }
}
