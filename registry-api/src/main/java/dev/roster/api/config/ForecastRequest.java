package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an application expects a change of each of its properties to do. It never contains values.
 *
 * @param groups at most {@value #MAX_NAMES} names and {@value #MAX_CHARACTERS} characters in all
 * @param requirements null if they are not known
 */
public record ForecastRequest(@Nullable List<ForecastGroup> groups, @Nullable StartRequirements requirements) {
    public static final int MAX_NAMES = 5_000;
    public static final int MAX_CHARACTERS = 250_000;
}
