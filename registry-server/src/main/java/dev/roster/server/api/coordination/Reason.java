package dev.roster.server.api.coordination;

import dev.roster.server.problem.ProblemException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
/**
 * Why somebody does by hand what programs do all the time. With a reason it always goes to the audit log.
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
