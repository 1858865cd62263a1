package dev.roster.console.editor;

import dev.roster.api.Problem;
import dev.roster.api.Problem.Violation;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.ServerAwayException;
import org.jspecify.annotations.Nullable;

/**
 * Why a change did not go its way.
 *
 * @param status of the page that says so
 * @param field the field of the form that it is about, empty if it is about none
 * @param key of the message, null if {@code problem} says it
 * @param problem the server's refusal, null if the console found the flaw
 * @param line 1-based line of the content, null if there is no such place
 * @param column 1-based column of that line, null if there is no such place
 */
record EditFlaw(int status, String field, @Nullable String key, @Nullable Problem problem, @Nullable Integer line,
        @Nullable Integer column) {

    static EditFlaw of(String field, String key) {
        return new EditFlaw(400, field, key, null, null, null);
    }

    /** Clients will reject the change, and the user has not confirmed that. */
    static EditFlaw unconfirmed() {
        return new EditFlaw(409, "", "impact.unconfirmed", null, null, null);
    }

    /** Something is no longer as the page showed it. */
    static EditFlaw outdated(String key) {
        return new EditFlaw(409, "", key, null, null, null);
    }

    /** Throws {@code e} again if the session has ended: the form then comes back after signing in. */
    static EditFlaw of(GatewayException e) {
        return switch (e) {
            case ServerAwayException away -> new EditFlaw(503, "",
                    away.outcomeUnknown() ? "editor.flaw.outcome-unknown" : "editor.flaw.away", null, null, null);
            case RefusedException refused when refused.status() == 401 -> throw refused;
            case RefusedException refused -> of(refused.problem());
        };
    }

    private static EditFlaw of(Problem problem) {
        for (Violation violation : problem.violations()) {
            if (violation.field().equals("item")) {
                return of("name", "editor.name.rule");
            }
            if (violation.field().endsWith("content") && violation.line() != null) {
                return new EditFlaw(problem.status(), "content", null, problem, violation.line(), violation.column());
            }
        }
        return new EditFlaw(problem.status(), "", null, problem, null, null);
    }

    /** Whether asking the server for more would only keep the user waiting. */
    boolean away() {
        return status == 503 && problem == null;
    }

    /** The server's words without the place, which the page names in the language of its reader. */
    public String text() {
        return problem == null ? "" : problem.detail().replaceFirst("^Line \\d+, column \\d+: ", "");
    }
}
