package dev.roster.cli.command;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations in the forms of Spring Boot's properties: {@code 30s}, {@code PT30S}, or a number of seconds. */
public final class Durations {
    private static final Pattern SIMPLE = Pattern.compile("\\+?(\\d{1,15})(ns|us|ms|[smhd]?)");
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private Durations() {}

    /** Throws {@link IllegalArgumentException} for any other text, and for a negative duration. */
    public static Duration parse(String text) {
        Matcher simple = SIMPLE.matcher(text.toLowerCase(Locale.ROOT));
        try {
            Duration duration = simple.matches()
                    ? Duration.of(Long.parseLong(simple.group(1)), unit(simple.group(2)))
                    : Duration.parse(text);
            if (!duration.isNegative() && duration.compareTo(LONGEST) <= 0) {
                return duration;
            }
        } catch (DateTimeParseException | ArithmeticException e) {
            // Reported below, like a value out of range.
        }
        throw new IllegalArgumentException("'" + text + "' is not a duration such as 30s, 5m, 1h or 7d");
    }

    private static ChronoUnit unit(String suffix) {
        return switch (suffix) {
            case "ns" -> ChronoUnit.NANOS;
            case "us" -> ChronoUnit.MICROS;
            case "ms" -> ChronoUnit.MILLIS;
            case "m" -> ChronoUnit.MINUTES;
            case "h" -> ChronoUnit.HOURS;
            case "d" -> ChronoUnit.DAYS;
            default -> ChronoUnit.SECONDS;
        };
    }
}
