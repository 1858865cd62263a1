package dev.roster.server.backup.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * When backups are taken, and how many stay.
 *
 * @param schedule null if they are taken on request only
 */
public record BackupPlan(@Nullable Schedule schedule, Retention retention) {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /**
     * Times.
     *
     * @param text as it was set
     * @param next gives the first of them after a time
     */
    public record Schedule(String text, UnaryOperator<Instant> next) {}

    /** Returns from when on another verified backup is owed; empty without a schedule. */
    Optional<Instant> due(BackupReport report) {
        if (schedule == null) {
            return Optional.empty();
        }
        Instant newest = report.newest();
        return Optional.of(newest == null ? report.waitingSince() : schedule.next().apply(newest));
    }

    /** Returns when the next attempt begins: when a backup is due, but after a failure not before a pause that doubles each time. */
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
