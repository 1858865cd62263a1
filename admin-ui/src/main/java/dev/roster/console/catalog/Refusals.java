package dev.roster.console.catalog;

import dev.roster.console.gateway.RefusedException;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;

/** Tells refusals that the user can mend in the form from those that need a page of their own. */
final class Refusals {
    private Refusals() {}

    /**
     * Puts a refusal into the model: as {@code stale} if somebody else was faster, else as {@code problem}.
     *
     * @throws RefusedException the same one, if other input would not help
     */
    static void showAtForm(RefusedException e, Model model, HttpServletResponse response) {
        if (isStale(e)) {
            model.addAttribute("stale", true);
        } else if (Catalog.isAboutTheQuestion(e) || e.status() == HttpStatus.CONTENT_TOO_LARGE.value()) {
            model.addAttribute("problem", e.problem());
        } else {
            throw e;
        }
        response.setStatus(e.status());
    }

    static boolean isStale(RefusedException e) {
        return e.status() == HttpStatus.PRECONDITION_FAILED.value()
                || e.status() == HttpStatus.PRECONDITION_REQUIRED.value();
    }
}
