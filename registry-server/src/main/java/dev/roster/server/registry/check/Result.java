package dev.roster.server.registry.check;

import dev.roster.server.registry.CheckStatus;

/**
 * What came of a call.
 *
 * @param status how the instance is
 * @param output what to tell people
 */
public record Result(CheckStatus status, String output) {

    /** Makes a result of a call that has failed. */
    public static Result critical(String output) {
        return new Result(CheckStatus.CRITICAL, output);
    }
}
