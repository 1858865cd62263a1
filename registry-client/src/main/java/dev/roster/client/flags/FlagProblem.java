package dev.roster.client.flags;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An error in a flag set.
 *
 * @param path its place, such as {@code flags.banner.targeting.if[1]}; empty for the whole document
 * @param problem what was found
 * @param expected what would be accepted
 */
public record FlagProblem(String path, String problem, String expected) {

    static FlagProblem found(String path, @Nullable Object value, String expected) {
        return new FlagProblem(path, "found " + describe(value), expected);
    }

    static String describe(@Nullable Object value) {
        if (value instanceof String text) {
            return '"' + (text.length() > 60 ? text.substring(0, 60) + "…" : text) + '"';
        }
        if (value instanceof List<?> list) {
            return "a list of " + list.size();
        }
        return value instanceof Map ? "an object" : Objects.toString(value, "nothing");
    }

    @Override
    public String toString() {
        return (path.isEmpty() ? "" : path + ": ") + problem + ", expected " + expected;
    }
}
