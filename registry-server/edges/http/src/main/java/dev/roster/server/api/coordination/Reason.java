package dev.roster.server.api.coordination;

import dev.roster.server.problem.ProblemException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
/**
 * The reason for a manual operation that programs normally perform. With a reason it is always audited.
 *
 * @param text null if none was given
 */
record Reason(@Nullable String text) {
    private static final int MAX_CHARACTERS = 200;

    Reason {
        if (text != null && text.length() > MAX_CHARACTERS) {
            throw ProblemException.invalidArgument("reason", text, "at most " + MAX_CHARACTERS + " characters");
        }
    }

    boolean isGiven() {
        return text != null;
    }

    /** Returns the target of an entry of the audit log, with the reason if there is one. */
    Map<String, String> addedTo(Map<String, String> target) {
        Map<String, String> all = new TreeMap<>(target);
        if (text != null) {
            all.put("reason", text);
        }
        return all;
    }
}
