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
                .description("Time since a verified backup became due; also above 0 while it runs").register(meters);
        for (Condition condition : Condition.values()) {
            Gauge.builder("roster.backup.kept", reading(known -> known.own().stock().count(condition)))
                    .tag("state", condition.label())
                    .description("Stored backups of this cluster: verified, unverified or damaged").register(meters);
        }
    }

    private static Counter runs(String outcome, MeterRegistry meters) {
        return Counter.builder("roster.backup.runs").tag("outcome", outcome)
                .description("Backup attempts of this member: verified or failed").register(meters);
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
