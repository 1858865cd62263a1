package dev.roster.console.layout;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.i18n.TimeZoneAwareLocaleContext;

/** Times and durations as pages show them: in the {@linkplain Zones zone} and the language of the request. */
public final class Moments {
    private static final DateTimeFormatter FULL = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final int LAST_YEAR = 9999;
    private static final int YEAR_DAYS = 365;
    private static final Duration JUST_NOW = Duration.ofSeconds(5);

    private final MessageSource messages;
    private final InstantSource clock;

    /** Takes the words from {@code messages} and the present from {@code clock}. */
    public Moments(MessageSource messages, InstantSource clock) {
        this.messages = messages;
        this.clock = clock;
    }

    /** The present. */
    public Instant now() {
        return clock.instant();
    }

    /** The zone in which times are shown and read. */
    public ZoneId zone() {
        TimeZone chosen = LocaleContextHolder.getLocaleContext() instanceof TimeZoneAwareLocaleContext context
                ? context.getTimeZone()
                : null;
        return chosen == null ? Zones.UTC : chosen.toZoneId();
    }

    /** The zones to choose from. */
    public List<String> zones() {
        return Zones.OFFERED;
    }

    /** For example {@code 2026-11-21 09:05:00 UTC} or {@code 2026-11-21 17:05:00 UTC+08:00}. */
    public String full(Instant instant) {
        ZonedDateTime there = instant.atZone(zone());
        return FULL.format(there) + " " + ZoneId.ofOffset("UTC", there.getOffset());
    }

    /** For example {@code 09:05} if that is today, else {@code 2026-11-21 09:05}. */
    public String clock(Instant instant) {
        ZonedDateTime there = instant.atZone(zone());
        boolean today = there.toLocalDate().equals(LocalDate.ofInstant(now(), there.getZone()));
        return (today ? TIME : DAY_AND_TIME).format(there);
    }

    /** Reads what a field for date and time sends; nothing if that is no time. */
    public Optional<Instant> parse(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(given -> LocalDateTime.parse(given.strip().replace(' ', 'T')))
                    .filter(time -> time.getYear() > 0 && time.getYear() <= LAST_YEAR)
                    .map(time -> time.atZone(zone()).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** The start of the period that a page is filtered by: {@code from}, else the {@code hour} or {@code today} of {@code when}. */
    public @Nullable Instant start(Address page) {
        return parse(page.value("from")).orElseGet(() -> switch (page.value("when")) {
            case "hour" -> now().minus(Duration.ofHours(1));
            case "today" -> now().atZone(zone()).truncatedTo(ChronoUnit.DAYS).toInstant();
            default -> null;
        });
    }

    /** How far a moment is from now, as exactly as people care: {@code 20 s}, {@code 36 min}, {@code 4 h 10 min}, {@code 2 days 3 hours}. */
    public String since(Instant instant) {
        Duration distance = Duration.between(instant, now()).abs();
        if (distance.toDays() > 0) {
            return duration(distance.truncatedTo(ChronoUnit.HOURS));
        }
        return duration(distance.truncatedTo(distance.toMinutes() > 0 ? ChronoUnit.MINUTES : ChronoUnit.SECONDS));
    }

    /** For example {@code 3 minutes ago} or {@code in 2 days}, in the language of the request. */
    public String relative(Instant instant) {
        Duration since = Duration.between(instant, clock.instant());
        Duration distance = since.abs();
        if (distance.compareTo(JUST_NOW) < 0) {
            return message("moment.now");
        }
        return message(since.isNegative() ? "moment.in" : "moment.ago", coarse(distance));
    }

    /** For example {@code 30 s}, {@code 1 min 30 s} or {@code 12 h}; from one day on {@linkplain #inWords in words}. */
    public String duration(Duration duration) {
        if (duration.toDays() != 0) {
            return inWords(duration);
        }
        StringBuilder text = new StringBuilder();
        append(text, duration.toHoursPart(), "moment.unit.h");
        append(text, duration.toMinutesPart(), "moment.unit.min");
        append(text, duration.toSecondsPart(), "moment.unit.s");
        append(text, duration.toMillisPart(), "moment.unit.ms");
        return text.isEmpty() ? "0 " + message("moment.unit.s") : text.toString();
    }

    /** For example {@code 12 hours}, {@code 2 days 3 hours} or {@code 10 years}, to the second. */
    public String inWords(Duration duration) {
        long days = duration.toDays();
        // Limits add up to one leap day per year, so that a year is never cut short.
        long years = days / YEAR_DAYS;
        long rest = days % YEAR_DAYS;
        StringJoiner text = new StringJoiner(" ").setEmptyValue(message("moment.seconds", 0));
        add(text, years, "moment.years");
        add(text, rest <= years ? 0 : rest, "moment.days");
        add(text, duration.toHoursPart(), "moment.hours");
        add(text, duration.toMinutesPart(), "moment.minutes");
        add(text, duration.toSecondsPart(), "moment.seconds");
        return text.toString();
    }

    private void add(StringJoiner text, long amount, String unit) {
        if (amount != 0) {
            text.add(message(unit, amount));
        }
    }

    private void append(StringBuilder text, long amount, String unit) {
        if (amount != 0) {
            text.append(text.isEmpty() ? "" : " ").append(amount).append(' ').append(message(unit));
        }
    }

    private String coarse(Duration distance) {
        if (distance.toDays() >= 2 * YEAR_DAYS) {
            return message("moment.years", distance.toDays() / YEAR_DAYS);
        }
        if (distance.toDays() > 0) {
            return message("moment.days", distance.toDays());
        }
        if (distance.toHours() > 0) {
            return message("moment.hours", distance.toHours());
        }
        if (distance.toMinutes() > 0) {
            return message("moment.minutes", distance.toMinutes());
        }
        return message("moment.seconds", distance.toSeconds());
    }

    private String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
