package dev.roster.server.rollout.canary;

import dev.roster.server.rollout.analysis.CallCounts;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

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

    /** Writes the samples in the short form, and after all of them what that lacks. Records of 0.2.0 end before that part. */
    static void write(List<StepSample> samples, ValueWriter writer) {
        for (StepSample sample : samples) {
            sample.canary.write(writer);
            sample.baseline.write(writer);
            writer.duration(sample.age).flag(sample.active);
        }
        samples.forEach(
                sample -> List.of(sample.canary, sample.baseline, sample.warm).forEach(one -> one.writeAll(writer)));
    }

    static List<StepSample> read(int count, ValueReader reader) {
        List<StepSample> samples = IntStream.range(0, count).mapToObj(_ -> new StepSample(CallCounts.read(reader),
                CallCounts.read(reader), reader.duration("age"), reader.flag("active"))).toList();
        return reader.atEnd()
                ? samples
                : samples.stream().map(one -> new StepSample(CallCounts.readAll(reader), CallCounts.readAll(reader),
                        CallCounts.readAll(reader), one.age, one.active)).toList();
    }
}
