package dev.roster.server.manifest;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/** Durations as {@code 1h30m} or {@code 90d}. ISO 8601, as in the API, is read too. */
final class DurationText {

    private DurationText() {}

    static Optional<Duration> parse(String text) {
        String iso = text.startsWith("P") ? text : text.replaceFirst("^(\\d+d)?", "P$1T").replaceFirst("T$", "");
        try {
            return Optional.of(text.equals("0") ? Duration.ZERO : Duration.parse(iso));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    static String of(Duration duration) {
        return !duration.isZero() && duration.equals(Duration.ofDays(duration.toDays()))
                ? duration.toDays() + "d"
                : duration.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
