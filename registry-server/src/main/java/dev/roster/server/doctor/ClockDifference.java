package dev.roster.server.doctor;

import dev.roster.server.doctor.Finding.Level;
import java.time.Duration;
import java.time.Instant;

/**
 * By how much another clock is ahead of this one; below zero, behind. The header {@code Date} tells whole seconds, and was written some
 * time between question and answer, so each answer gives two bounds. Answers spread over a second narrow them to a part of one.
 */
record ClockDifference(Duration least, Duration most) {

    private static final Duration GOOD = Duration.ofSeconds(1);

    /** From here on tokens end, and schedules begin, noticeably at the wrong time. */
    private static final Duration BEARABLE = Duration.ofMinutes(1);

    static ClockDifference of(Instant asked, Instant date, Instant answered) {
        return new ClockDifference(Duration.between(answered, date), Duration.between(asked, date.plusSeconds(1)));
    }

    /** Returns what both say; the later one alone if they contradict each other, as when a clock was set. */
    ClockDifference and(ClockDifference later) {
        Duration from = least.compareTo(later.least) > 0 ? least : later.least;
        Duration to = most.compareTo(later.most) < 0 ? most : later.most;
        return from.compareTo(to) > 0 ? later : new ClockDifference(from, to);
    }

    /** Only what is certain counts: a slow answer is no wrong clock. */
    Finding judge(String member) {
        Duration certain = least.isPositive() ? least : most.isNegative() ? most.negated() : Duration.ZERO;
        Duration middle = least.plus(most).dividedBy(2);
        Level level = certain.compareTo(BEARABLE) > 0
                ? Level.BAD
                : certain.compareTo(GOOD) > 0 ? Level.WARNING : Level.GOOD;
        return new Finding(level, "clock", "that of %s is %s %s this one, give or take %s".formatted(member,
                ReportText.time(middle.abs()), middle.isNegative() ? "behind" : "ahead of",
                ReportText.time(most.minus(least).dividedBy(2))), ReportText.time(GOOD) + " at most",
                "Have NTP keep the clocks of both machines: certificates, tokens and schedules go by them.");
    }
}
