package dev.roster.server.rollout.canary;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;

/**
 * The calls of a canary's current step. Times are relative, so the members' clocks need not agree.
 *
 * @param age the time since the first report of a call of the new version
 * @param active whether such calls are still being reported
 */
record StepSample(CallCounts canary, CallCounts baseline, Duration age, boolean active) {
    static final StepSample EMPTY = new StepSample(CallCounts.NONE, CallCounts.NONE, Duration.ZERO, false);

    StepSample plus(StepSample other) {
        return new StepSample(canary.plus(other.canary), baseline.plus(other.baseline),
                age.compareTo(other.age) > 0 ? age : other.age, active || other.active);
    }

    void write(ValueWriter writer) {
        canary.write(writer);
        baseline.write(writer);
        writer.duration(age).flag(active);
    }

    static StepSample read(ValueReader reader) {
        return new StepSample(CallCounts.read(reader), CallCounts.read(reader), reader.duration("age"),
                reader.flag("active"));
    }
}
