package dev.roster.server.registry.check;

import dev.roster.server.registry.CheckStatus;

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
}
