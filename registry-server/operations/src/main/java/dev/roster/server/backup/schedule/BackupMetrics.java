package dev.roster.server.backup.schedule;

import dev.roster.server.backup.schedule.KeptBackup.Condition;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Backup metrics. All are 0 on a server without backup storage. Thread-safe. */
public final class BackupMetrics {
    private final Counter verified;
    private final Counter failed;
    private volatile @Nullable BackupScheduler keeper;

    public BackupMetrics(MeterRegistry meters) {
        verified = runs("verified", meters);
        failed = runs("failed", meters);
        Gauge.builder("roster.backup.overdue", reading(known -> known.overdue().toSeconds())).baseUnit("seconds")
                .description("For how long a verified backup has been owed by the schedule").register(meters);
        for (Condition condition : Condition.values()) {
            Gauge.builder("roster.backup.kept", reading(known -> known.own().stock().count(condition)))
                    .tag("state", condition.label())
                    .description("Backups of this cluster in the storage").register(meters);
        }
    }

    private static Counter runs(String outcome, MeterRegistry meters) {
        return Counter.builder("roster.backup.runs").tag("outcome", outcome)
                .description("Attempts of this member to take a backup into the storage").register(meters);
    }

    private Supplier<Number> reading(ToLongFunction<BackupScheduler> value) {
        return () -> {
            BackupScheduler known = keeper;
            return known == null ? 0 : value.applyAsLong(known);
        };
    }

    /** Binds the gauges to a scheduler. */
    public void watch(BackupScheduler watched) {
        keeper = watched;
    }

    void countVerified() {
        verified.increment();
    }

    void countFailed() {
        failed.increment();
    }
}
