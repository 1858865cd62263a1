package dev.roster.server.agent.services;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations in definitions and labels. */
final class Durations {
    static final String EXPECTED = "a duration such as 500ms, 10s, 2m or PT10S";

    private static final Pattern SHORT = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

    private Durations() {}

    /** Parses the short form of settings ({@code 10s}) or the API's ISO 8601 form. */
    static Duration parse(String field, String text) {
        Matcher parts = SHORT.matcher(text);
        try {
            return parts.matches() ? Duration.of(Long.parseLong(parts.group(1)), switch (parts.group(2)) {
                case "ms" -> ChronoUnit.MILLIS;
                case "s" -> ChronoUnit.SECONDS;
                case "m" -> ChronoUnit.MINUTES;
                default -> ChronoUnit.HOURS;
            }) : Duration.parse(text);
        } catch (DateTimeParseException e) {
            throw new InvalidArgumentException(field, text, EXPECTED);
        }
    }

    /** Creates the schedule of a check, with the servers' defaults. */
    static Schedule schedule(Optional<Duration> interval, Optional<Duration> timeout, int successes, int failures) {
        Duration every = interval.orElse(Schedule.DEFAULT_INTERVAL);
        return new Schedule(every, timeout.orElse(Collections.min(List.of(every, Schedule.DEFAULT_TIMEOUT))), successes,
                failures);
    }
}
