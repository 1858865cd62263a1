package dev.roster.console.problems;

import dev.roster.api.Problem;
import dev.roster.console.session.MissingRightException;
import org.jspecify.annotations.Nullable;

/**
 * What a problem page says.
 *
 * @param kind chooses the messages {@code problem.<kind>.title} and {@code problem.<kind>.text}
 * @param status HTTP status of the page
 * @param refused what the server has said, null if it has said nothing
 * @param missing the right that would be needed, null if the server says so itself or it is something else
 */
record ProblemPage(String kind, int status, @Nullable Problem refused, @Nullable MissingRightException missing) {
    static ProblemPage of(String kind, int status) {
        return new ProblemPage(kind, status, null, null);
    }

    /** Whether the same request may succeed later. */
    public boolean passes() {
        return status == 503 || status == 429;
    }
}
