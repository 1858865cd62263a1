package dev.roster.server.doctor;

import dev.roster.server.doctor.Finding.Level;
import java.time.Duration;
import java.time.Instant;

/**
 * Bounds on how far another clock is ahead of this one; negative if behind. The {@code Date} header has whole seconds
 * and is written between request and response, so each response gives two bounds. Responses spread over a second narrow
 * them to a fraction of one.
 */
record ClockDifference(Duration least, Duration most) {

    private static final Duration GOOD = Duration.ofSeconds(1);

    /** Beyond this, tokens expire and schedules run at noticeably wrong times. */
    private static final Duration BEARABLE = Duration.ofMinutes(1);

    static ClockDifference of(Instant asked, Instant date, Instant answered) {
        return new ClockDifference(Duration.between(answered, date), Duration.between(asked, date.plusSeconds(1)));
    }

    /** Returns the intersection; only the later bounds if the two are disjoint, as after a clock was set. */
    ClockDifference and(ClockDifference later) {
        Duration from = least.compareTo(later.least) > 0 ? least : later.least;
        Duration to = most.compareTo(later.most) < 0 ? most : later.most;
        return from.compareTo(to) > 0 ? later : new ClockDifference(from, to);
    }

    /** Rates only the certain part of the skew: a slow response does not mean a wrong clock. */
    Finding judge(String member) {
        Duration certain = least.isPositive() ? least : most.isNegative() ? most.negated() : Duration.ZERO;
        Duration middle = least.plus(most).dividedBy(2);
        Level level = certain.compareTo(BEARABLE) > 0
                ? Level.BAD
                : certain.compareTo(GOOD) > 0 ? Level.WARNING : Level.GOOD;
        return new Finding(level, "clock", "that of %s is %s %s this one, give or take %s".formatted(member,
                ReportText.time(middle.abs()), middle.isNegative() ? "behind" : "ahead of",
                ReportText.time(most.minus(least).dividedBy(2))), ReportText.time(GOOD) + " at most",
                "Synchronize both clocks with NTP: certificates, tokens and schedules depend on them.");
    }
}
