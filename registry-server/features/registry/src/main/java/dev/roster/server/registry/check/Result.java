package dev.roster.server.registry.check;

import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.instance.CheckStatus;

/**
 * The result of a probe.
 *
 * @param status the check status
 * @param output a human-readable reason
 */
public record Result(CheckStatus status, String output) {

    public static Result critical(String output) {
        return new Result(CheckStatus.CRITICAL, output);
    }

    /** Returns as much of the output as is stored, without control characters. */
    public String printableOutput() {
        return output.codePoints().limit(CheckState.MAX_OUTPUT_CHARACTERS).map(c -> Character.isISOControl(c) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
    }
}
