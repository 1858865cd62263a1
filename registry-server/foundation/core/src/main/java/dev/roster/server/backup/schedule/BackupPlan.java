package dev.roster.server.backup.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The backup schedule and retention.
 *
 * @param schedule null if they are taken on request only
 */
public record BackupPlan(@Nullable Schedule schedule, Retention retention) {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /**
     * A schedule.
     *
     * @param text as configured
     * @param next returns the first scheduled time after a given one
     */
    public record Schedule(String text, UnaryOperator<Instant> next) {}

    /** Returns when the next verified backup is due; empty without a schedule. */
    Optional<Instant> due(BackupReport report) {
        if (schedule == null) {
            return Optional.empty();
        }
        Instant newest = report.newest();
        return Optional.of(newest == null ? report.waitingSince() : schedule.next().apply(newest));
    }

    /** Returns when the next attempt starts: when a backup is due, with exponential backoff after failures. */
    Optional<Instant> nextRun(BackupReport report) {
        BackupReport.Run last = report.lastRun();
        if (last == null || last.failures() == 0) {
            return due(report);
        }
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(last.failures() - 1, Byte.SIZE));
        Instant again = last.ended().plus(pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE);
        return due(report).map(due -> due.isAfter(again) ? due : again);
    }
}
