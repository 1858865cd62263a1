package dev.roster.server.registry;

import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import java.time.Instant;

/**
 * A check and its latest result.
 *
 * @param check the check
 * @param status the latest status
 * @param output the reason for the status, truncated to {@value #MAX_OUTPUT_CHARACTERS} characters. Never empty for a
 *     check that is not passing, except in records of older versions
 * @param since when the status last changed, by the clock of the member that recorded it
 */
public record CheckState(Check check, CheckStatus status, String output, Instant since) {

    /**
     * Limit (Service discovery): Characters kept of a check's output.
     *
     * <p>Enough for the line that names the cause.
     */
    public static final int MAX_OUTPUT_CHARACTERS = 512;

    public CheckState {
        output = cut(output);
    }

    /** Returns the state before the first result. */
    static CheckState initial(Check check, Instant now) {
        String why = check.method() instanceof CheckMethod.Report ? "no report yet" : "has not passed yet";
        return new CheckState(check, check.initial(), check.initial() == CheckStatus.PASSING ? "" : why, now);
    }

    /** Returns a copy with a new result. */
    CheckState changed(CheckStatus to, String said, Instant now) {
        return new CheckState(check, to, said, to == status ? since : now);
    }

    /** Returns whether a result differs in status, or in output if it is not passing. */
    boolean isChangedBy(CheckStatus to, String said) {
        return to != status || (to != CheckStatus.PASSING && !cut(said).equals(output));
    }

    private static String cut(String text) {
        if (text.length() <= MAX_OUTPUT_CHARACTERS) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(MAX_OUTPUT_CHARACTERS - 2))
                ? MAX_OUTPUT_CHARACTERS - 2
                : MAX_OUTPUT_CHARACTERS - 1;
        return text.substring(0, end) + '…';
    }
}
