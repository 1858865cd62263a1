package dev.roster.server.rollout.canary;

import dev.roster.server.rollout.analysis.CallCounts;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The calls of a canary's current step. Times are relative, so the members' clocks need not agree.
 *
 * @param warm the calls of the new version after its warm-up
 * @param age the time since the first report of a call of the new version
 * @param active whether such calls are still being reported
 */
record StepSample(CallCounts canary, CallCounts baseline, CallCounts warm, Duration age, boolean active) {
    static final StepSample EMPTY = new StepSample(CallCounts.NONE, CallCounts.NONE, Duration.ZERO, false);

    /** Creates one whose warm-up is not known. */
    StepSample(CallCounts canary, CallCounts baseline, Duration age, boolean active) {
        this(canary, baseline, CallCounts.NONE, age, active);
    }

    /** Returns the calls by which the latency of the new version is judged. */
    CallCounts timed() {
        return warm.calls() == 0 ? canary : warm;
    }

    StepSample plus(StepSample other) {
        return new StepSample(canary.plus(other.canary), baseline.plus(other.baseline), warm.plus(other.warm),
                age.compareTo(other.age) > 0 ? age : other.age, active || other.active);
    }

    static StepSample sum(Stream<StepSample> samples) {
        return samples.reduce(EMPTY, StepSample::plus);
    }

    void write(ValueWriter writer) {
        List.of(canary, baseline, warm).forEach(one -> one.writeAll(writer));
        writer.duration(age).flag(active);
    }

    static StepSample read(ValueReader reader) {
        return new StepSample(CallCounts.readAll(reader), CallCounts.readAll(reader), CallCounts.readAll(reader),
                reader.duration("age"), reader.flag("active"));
    }
}
