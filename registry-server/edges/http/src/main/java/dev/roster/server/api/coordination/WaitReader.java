package dev.roster.server.api.coordination;

import dev.roster.server.coordination.ClaimWaiters;
import dev.roster.server.problem.ProblemException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/** Reads the wait time of a long poll; zero if the request gives none. */
final class WaitReader {

    private WaitReader() {}

    static Duration read(@Nullable String text) {
        if (text == null) {
            return Duration.ZERO;
        }
        try {
            Duration wait = Duration.parse(text);
            if (!wait.isNegative() && wait.compareTo(ClaimWaiters.MAX_WAIT) <= 0) {
                return wait;
            }
        } catch (DateTimeParseException e) {
            throw refused(text);
        }
        throw refused(text);
    }

    private static ProblemException refused(String text) {
        return ProblemException.invalidArgument("wait", text,
                "PT0S to " + ClaimWaiters.MAX_WAIT + ", as an ISO 8601 duration");
    }
}
