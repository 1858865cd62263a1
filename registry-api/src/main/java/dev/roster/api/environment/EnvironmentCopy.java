package dev.roster.api.environment;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of copying an environment.
 *
 * @param environment the copy
 * @param existed whether it was there before, and has only got what it lacked
 * @param items how many items were added
 * @param leftOut what the source has, and the copy was not allowed to take
 * @param tokens the new tokens by application; they are shown only here
 */
public record EnvironmentCopy(Environment environment, boolean existed, int items, List<String> leftOut,
        Map<String, String> tokens) {
    /** Copies the collections. */
    public EnvironmentCopy {
        leftOut = List.copyOf(leftOut);
        tokens = Collections.unmodifiableMap(new TreeMap<>(tokens));
    }

    @Override
    public String toString() {
        return "EnvironmentCopy[" + environment + ", tokens of " + tokens.keySet() + "]";
    }
}
