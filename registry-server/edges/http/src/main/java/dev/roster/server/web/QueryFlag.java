package dev.roster.server.web;

import dev.roster.server.problem.ProblemException;
import org.jspecify.annotations.Nullable;

/** Boolean query parameters, where {@code ?raw} means {@code ?raw=true}. */
public final class QueryFlag {
    private QueryFlag() {}

    /** Returns the value, false if the parameter is absent. */
    public static boolean read(String field, @Nullable String text) {
        return switch (text) {
            case "", "true" -> true;
            case "false" -> false;
            case null -> false;
            default -> throw ProblemException.invalidArgument(field, text, "true or false");
        };
    }
}
